package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.AgentProcess;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fault that affects only the agent.
 *
 * @param entry the cluster in the agent's configuration, under the name of the kind and with its own copy of the credentials
 * @param setting what a notification must name; null for a fault during the agent's start, which passes and must not be notified
 */
record AgentFault(
        String kind, Scope scope, String entry, @Nullable String setting, Function<AgentProcess, Undo> injector) {

    /** What the fault affects, which decides what can run beside it. */
    enum Scope {
        CLUSTER_ENTRY,
        PROCESS,
        ADDRESS
    }

    boolean lasts() {
        return setting != null;
    }
}
