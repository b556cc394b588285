package io.quorumwatch.lab;

import io.quorumwatch.lab.etcd.Etcd;
import io.quorumwatch.lab.hashicorp.Consul;
import io.quorumwatch.lab.hashicorp.Nomad;
import io.quorumwatch.lab.hashicorp.Vault;
import io.quorumwatch.lab.netsy.Netsy;
import io.quorumwatch.lab.patroni.Patroni;
import io.quorumwatch.lab.zookeeper.ZooKeeper;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The systems that the lab can run. */
final class Systems {

    /** Each takes the server program, which is only needed to create clusters. */
    private static final Map<String, Function<Path, SystemUnderTest>> ALL = new TreeMap<>(Map.ofEntries(
            Map.entry("etcd", Etcd::new),
            Map.entry("vault", Vault::new),
            Map.entry("nomad", Nomad::new),
            Map.entry("consul", Consul::new),
            Map.entry("zookeeper", ZooKeeper::new),
            Map.entry("netsy", Netsy::new),
            Map.entry("patroni", Patroni::new)));

    private Systems() {}

    static Set<String> names() {
        return ALL.keySet();
    }

    static SystemUnderTest named(String name, Path server) {
        Function<Path, SystemUnderTest> system = ALL.get(name);
        if (system == null) {
            throw new IllegalArgumentException(
                    "unknown system '" + name + "'; available: " + String.join(", ", names()));
        }
        return system.apply(server);
    }
}
