package io.quorumwatch.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerConfig;
import io.vertx.core.spi.VertxMetricsFactory;
import io.vertx.core.spi.metrics.WebSocketMetrics;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MetricsNaming;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertx.micrometer.backends.BackendRegistries;
import java.util.EnumSet;
import java.util.UUID;

/** The stock Vert.x meters, with the rarely used ones exported as 0 from the start instead of appearing on first use. */
public record EagerMetricsFactory(MeterRegistry registry) implements VertxMetricsFactory {

    /** Returns a copy of the options that enables the server, event bus and pool meters, with bounded labels only. */
    public static VertxOptions enableMetrics(VertxOptions options) {
        MicrometerMetricsOptions metrics = new MicrometerMetricsOptions()
                .setEnabled(true)
                .addDisabledMetricsCategory(MetricsDomain.HTTP_CLIENT)
                .addDisabledMetricsCategory(MetricsDomain.NET_CLIENT)
                .addDisabledMetricsCategory(MetricsDomain.NET_SERVER)
                .addDisabledMetricsCategory(MetricsDomain.DATAGRAM_SOCKET)
                .setLabels(
                        EnumSet.of(Label.HTTP_ROUTE, Label.HTTP_CODE, Label.EB_SIDE, Label.POOL_TYPE, Label.POOL_NAME));
        return new VertxOptions(options).setMetricsOptions(metrics);
    }

    @Override
    public io.vertx.core.spi.metrics.VertxMetrics metrics(VertxOptions options) {
        var stock = stockMetrics(options);
        MetricsNaming names = MetricsNaming.v4Names().withBaseName(MetricsDomain.EVENT_BUS.getPrefix());
        Counter.builder(names.getEbReplyFailures())
                .description("Failed event bus requests")
                .register(registry);
        Counter.builder(names.getEbSent())
                .description("Point-to-point messages sent")
                .tag(Label.EB_SIDE.toString(), "local")
                .register(registry);
        DistributionSummary.builder(names.getEbBytesRead())
                .description("Bytes received from event bus cluster peers")
                .register(registry);
        DistributionSummary.builder(names.getEbBytesWritten())
                .description("Bytes sent to event bus cluster peers")
                .register(registry);
        registerGauge(stock.createHttpServerMetrics(new HttpServerConfig(), null, null));
        return stock;
    }

    /**
     * Vert.x keeps one registry for each name in a JVM, and ignores ours if the name is taken. The first instance keeps the default name,
     * under which an application may look it up.
     */
    private io.vertx.core.spi.metrics.VertxMetrics stockMetrics(VertxOptions options) {
        // A copy loses the Micrometer settings unless they are set again.
        VertxOptions own = new VertxOptions(options).setMetricsOptions(options.getMetricsOptions());
        synchronized (EagerMetricsFactory.class) {
            if (options.getMetricsOptions() instanceof MicrometerMetricsOptions metrics
                    && BackendRegistries.getNow(metrics.getRegistryName()) != null) {
                own.setMetricsOptions(
                        new MicrometerMetricsOptions(metrics).setRegistryName("quorumwatch-" + UUID.randomUUID()));
            }
            return new MicrometerMetricsFactory(registry).metrics(own);
        }
    }

    /** A gauge reads the library's own state, so only the library can register it. No enabled label needs the request. */
    private static <W> void registerGauge(WebSocketMetrics<W> webSockets) {
        webSockets.disconnected(webSockets.connected(null));
    }
}
