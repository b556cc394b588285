package io.quorumwatch.lab;

import io.quorumwatch.lab.AgentFault.Scope;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Descriptors;
import io.quorumwatch.lab.testbed.ForwardProxy;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Names;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.AgentProcess;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prepares the faults of the agent that apply to one running cluster. */
final class AgentFaults {

    static final List<String> KINDS = List.of(
            "expired-certificate",
            "emptied-key",
            "revoked-secret",
            "no-dns",
            "proxy-503",
            "no-descriptors",
            "start-without-cpu",
            "connection-limit");

    private final Cluster cluster;
    private final Vertx vertx;
    private final String keys;

    AgentFaults(String profile, Cluster cluster, Vertx vertx) {
        this.cluster = cluster;
        this.vertx = vertx;
        Set<String> settings = new LinkedHashSet<>(cluster.settings());
        settings.add("write-check: " + cluster.writeCheck());
        String members =
                cluster.testbed().hosts().stream().map(cluster::configuration).collect(Collectors.joining(", "));
        keys = "profile: %s, members: [%s], %s".formatted(profile, members, String.join(", ", settings));
    }

    /** Empty if the system has no such secret or limit. */
    Optional<AgentFault> prepare(String kind) {
        Path shared = cluster.testbed().files();
        Path files = shared.resolveSibling(kind);
        Commands.run("cp -r %s %s", shared, files);
        String entry = "name: " + kind + ", " + keys.replace(shared + "/", files + "/");
        return switch (kind) {
            case "expired-certificate" ->
                Optional.of(ofEntry(kind, entry, "cert-file", () -> expireCertificates(files)));
            case "emptied-key" ->
                Optional.of(ofEntry(kind, entry, "key-file", () -> Commands.run("truncate -s 0 %s/*.key", files)));
            case "revoked-secret" ->
                cluster.revocableSecret(files)
                        .map(revoke -> ofEntry(
                                kind,
                                entry,
                                entry.contains("basic-auth") ? "basic-auth" : "bearer-token-file",
                                revoke));
            case "no-dns" ->
                Optional.of(ofEntry(
                        kind,
                        withNames(entry),
                        "resolv.conf",
                        Names.publish(cluster.testbed().hosts())::close));
            case "proxy-503" -> {
                ForwardProxy proxy = new ForwardProxy(vertx);
                // The write check cannot use TLS to PostgreSQL through a proxy.
                String proxied = entry.replace("verify-full", "disable");
                yield Optional.of(new AgentFault(
                        kind,
                        Scope.CLUSTER_ENTRY,
                        proxied + ", proxy-url: '" + proxy.url() + "'",
                        "proxy-url",
                        agent -> proxy.fail()));
            }
            case "no-descriptors" ->
                Optional.of(new AgentFault(
                        kind, Scope.PROCESS, entry, "agent's own file descriptor limit", Descriptors::exhaust));
            case "start-without-cpu" ->
                Optional.of(new AgentFault(kind, Scope.PROCESS, entry, null, AgentFaults::throttle));
            case "connection-limit" ->
                cluster.connectionLimitSetting()
                        .map(setting -> new AgentFault(
                                kind, Scope.ADDRESS, entry, setting, agent -> cluster.exhaustAgentConnections()));
            default -> throw new IllegalArgumentException(kind);
        };
    }

    /** Nothing else uses the entry's files or names, so the fault needs no repair. */
    private static AgentFault ofEntry(String kind, String entry, String setting, Runnable fault) {
        return new AgentFault(kind, Scope.CLUSTER_ENTRY, entry, setting, agent -> {
            fault.run();
            return Undo.NOTHING;
        });
    }

    private String withNames(String entry) {
        String named = entry;
        for (Host host : cluster.testbed().hosts()) {
            named = named.replace(host.address(), host.dnsName());
        }
        return named;
    }

    private static void expireCertificates(Path files) {
        Commands.run("""
                cd %s
                for request in *.csr; do
                  name=$(basename $request .csr)
                  openssl x509 -req -in $request -CA ca.crt -CAkey ca.key -days 0 -extfile $name.ext -out $name.new
                  mv $name.new $name.crt
                done
                """, files);
    }

    /** Lets the agent run for a tenth of the time, as a container's CPU limit does. */
    private static Undo throttle(AgentProcess agent) {
        return Time.repeat(
                Duration.ofMillis(1),
                () -> Commands.run(
                        "kill -STOP %1$d; sleep 0.45; kill -CONT %1$d; sleep 0.05",
                        agent.process().pid()));
    }
}
