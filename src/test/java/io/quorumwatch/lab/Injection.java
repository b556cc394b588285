package io.quorumwatch.lab;

import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.util.List;

/** A fault that has been injected. Closing it repairs the fault, once. */
final class Injection implements Undo {

    private final Fault fault;
    private final List<Host> targets;
    private final long injectedAt = Time.now();
    private final Undo repair;
    private boolean closed;
    private long repairedAt;

    Injection(Fault fault, Cluster cluster, List<Host> targets) {
        this.fault = fault;
        this.targets = targets;
        repair = fault.injector().inject(cluster, targets);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            repair.close();
            repairedAt = Time.now();
        }
    }

    Injected truth() {
        return new Injected(fault.kind(), targets.stream().map(Host::name).toList(), injectedAt, repairedAt);
    }
}
