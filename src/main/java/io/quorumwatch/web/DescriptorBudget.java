package io.quorumwatch.web;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Divides the process's file descriptors, so that clients of the main port get only what the rest of the agent does not need.
 *
 * <p>The agent sets aside 640 for itself and the port for probes, and two for each member. The main port gets one connection for every two that
 * remain.
 */
record DescriptorBudget(long descriptors) {

    /** Even an agent that is short of descriptors must serve its API. */
    static final int MIN_CONNECTIONS = 32;

    /** The JVM, the journal, receivers, discovery and the fleet. */
    private static final int FOR_AGENT = 128;

    private static final int PER_MEMBER = 2;

    /** Each connection that a {@link ConnectionLimit} admits can have replaced one that is still closing. */
    static final int PER_CONNECTION = 2;

    static DescriptorBudget ofProcess() {
        long limit = limitOfProcess();
        return new DescriptorBudget(limit > 0 ? limit : Integer.MAX_VALUE);
    }

    private static long limitOfProcess() {
        try {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? unix.getMaxFileDescriptorCount()
                    : -1;
        } catch (NoClassDefFoundError absent) {
            // A runtime that was built with jlink can lack the module jdk.management.
            return -1;
        }
    }

    /** How many connections the main port may have. Subscribers are never replaced, so they come on top of the minimum. */
    long connections(long members, int subscribers) {
        long spare = descriptors - FOR_AGENT - PER_MEMBER * members - PER_CONNECTION * HealthPort.MAX_CONNECTIONS;
        return Math.max(MIN_CONNECTIONS + (long) subscribers, spare / PER_CONNECTION);
    }
}
