package io.quorumwatch.measure;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;

/**
 * What a process used during a measurement window.
 *
 * @param cpuSeconds user and system CPU time
 * @param peakMegabytes the largest resident size, sampled every second
 * @param load the machine's mean load average, which shows whether other work disturbed the run
 */
record ResourceUsage(double cpuSeconds, double peakMegabytes, double load) {

    static ResourceUsage measure(long pid, Duration window) {
        ProcessUse first = ProcessUse.of(pid);
        ProcessUse last = first;
        double peak = 0;
        DoubleSummaryStatistics load = new DoubleSummaryStatistics();
        while (last.atNanos() - first.atNanos() < window.toNanos()) {
            Passage.of(Duration.ofSeconds(1));
            last = ProcessUse.of(pid);
            peak = Math.max(peak, last.residentMegabytes());
            load.accept(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        }
        return new ResourceUsage(last.cpuSeconds() - first.cpuSeconds(), peak, load.getAverage());
    }

    /** Of two processes during the same window. */
    ResourceUsage plus(ResourceUsage other) {
        return new ResourceUsage(cpuSeconds + other.cpuSeconds, peakMegabytes + other.peakMegabytes, load);
    }

    double millisPer(double scrapes) {
        return 1000 * cpuSeconds / scrapes;
    }
}
