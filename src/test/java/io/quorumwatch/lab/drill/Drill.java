package io.quorumwatch.lab.drill;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.testbed.Host;
import java.util.List;

/**
 * A fault that the operator has to end.
 *
 * @param partial whether some requests still succeed. The operator then also acts on a warning, and must repair every defect
 */
public record Drill(String name, boolean partial, Injector injector) {

    @FunctionalInterface
    public interface Injector {
        /** Breaks the cluster, whose leader is the first of the members. */
        List<Defect> inject(Cluster cluster, List<Host> members);
    }

    public static Drill outage(String name, Injector injector) {
        return new Drill(name, false, injector);
    }

    public static Drill degradation(String name, Injector injector) {
        return new Drill(name, true, injector);
    }
}
