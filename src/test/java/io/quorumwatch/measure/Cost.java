package io.quorumwatch.measure;

import java.time.Duration;

/**
 * What one program used during a window.
 *
 * @param scrapes the successful scrapes of members
 */
record Cost(String program, ResourceUsage usage, double scrapes, Duration window) {

    Row row(Workload workload) {
        return Row.forComparison(
                program,
                "%.2f ms per scrape, %.2f%% of a CPU, %.0f MB"
                        .formatted(millis(), 100 * usage.cpuSeconds() / window.toSeconds(), usage.peakMegabytes()),
                "%d members for %d s, %.1f%% of scheduled scrapes; load average %.1f"
                        .formatted(
                                workload.addresses().size(),
                                window.toSeconds(),
                                100 * scrapes / workload.scrapesIn(window),
                                usage.load()));
    }

    Row against(Cost other, double target) {
        return Row.ratio(
                "CPU against " + other.program,
                millis() / other.millis(),
                target,
                "%.2f / %.2f ms".formatted(millis(), other.millis()),
                program);
    }

    private double millis() {
        return usage.millisPer(scrapes);
    }
}
