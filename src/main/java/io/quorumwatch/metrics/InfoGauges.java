package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import org.slf4j.LoggerFactory;

/** A host's Prometheus client before 1.6 rejects gauges that end in {@code _info}. They are left out then, or every scrape would fail. */
final class InfoGauges {

    private static final boolean SUPPORTED = PrometheusNaming.isValidMetricName(MetricNames.CLUSTER_INFO.baseName());

    private InfoGauges() {}

    static boolean isRejected(MetricNames family) {
        return !SUPPORTED && family.baseName().endsWith("_info");
    }

    static void warnIfRejected() {
        if (!SUPPORTED) {
            LoggerFactory.getLogger(InfoGauges.class)
                    .atWarn()
                    .addKeyValue(
                            "error",
                            "the _info metrics are left out, so the generated rules and the dashboard do not work")
                    .addKeyValue("remedy", "Use version 1.6 or newer of io.prometheus:prometheus-metrics-bom")
                    .log("prometheus_client_too_old");
        }
    }
}
