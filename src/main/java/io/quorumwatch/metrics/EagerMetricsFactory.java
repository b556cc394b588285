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

/** The stock Vert.x meters, with the rarely used ones exported as 0 from the start instead of appearing on first use. */
public record EagerMetricsFactory(MeterRegistry registry) implements VertxMetricsFactory {

    @Override
    public io.vertx.core.spi.metrics.VertxMetrics metrics(VertxOptions options) {
        var stock = new MicrometerMetricsFactory(registry).metrics(options);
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

    /** A gauge reads the library's own state, so only the library can register it. No enabled label needs the request. */
    private static <W> void registerGauge(WebSocketMetrics<W> webSockets) {
        webSockets.disconnected(webSockets.connected(null));
    }
}
