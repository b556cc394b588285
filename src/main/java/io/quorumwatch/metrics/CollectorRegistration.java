package io.quorumwatch.metrics;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent's collector in a registry.
 *
 * <p>Two agents in one registry would produce duplicate series and fail every scrape, so a second agent gets a private registry.
 *
 * @param registry the registry that holds the collector
 * @param collector the agent's families
 */
record CollectorRegistration(PrometheusMeterRegistry registry, MultiCollector collector) {

    private static final Logger LOGGER = LoggerFactory.getLogger(CollectorRegistration.class);
    private static final Set<PrometheusRegistry> IN_USE =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    static CollectorRegistration register(PrometheusMeterRegistry preferred, MultiCollector collector) {
        InfoGauges.warnIfRejected();
        PrometheusMeterRegistry registry = preferred;
        if (!IN_USE.add(preferred.getPrometheusRegistry())) {
            LOGGER.atWarn()
                    .addKeyValue("remedy", "Give each agent its own registry")
                    .log("metrics_registry_in_use");
            registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        }
        registry.getPrometheusRegistry().register(collector);
        return new CollectorRegistration(registry, collector);
    }

    void unregister() {
        registry.getPrometheusRegistry().unregister(collector);
        IN_USE.remove(registry.getPrometheusRegistry());
    }
}
