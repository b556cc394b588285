package io.quorumwatch.measure;

import java.time.Duration;

/**
 * What one program used during a window.
 *
 * @param scrapes the successful scrapes of members
 */
record Cost(String program, ResourceUsage usage, double scrapes, Duration window) {

    private static final double MIN_SUCCESS = 0.99;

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

    /** A program that misses scrapes is overloaded, and its cost per scrape means nothing. */
    Row against(Cost other, double target, Workload workload) {
        if (!keepsUp(workload) || !other.keepsUp(workload)) {
            return Row.withGoal(
                    "CPU against " + other.program, "not comparable", "≤ " + target, false, "scrapes were missed");
        }
        return Row.ratio(
                "CPU against " + other.program,
                millis() / other.millis(),
                target,
                "%.2f / %.2f ms".formatted(millis(), other.millis()),
                program);
    }

    private boolean keepsUp(Workload workload) {
        return scrapes >= MIN_SUCCESS * workload.scrapesIn(window);
    }

    private double millis() {
        return usage.millisPer(scrapes);
    }
}
