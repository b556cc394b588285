package io.quorumwatch.measure;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three real etcd members without clients. Each compared program gets its own, so that their CPU time shows what it costs them. */
final class IdleEtcd implements AutoCloseable {

    private final EtcdCluster etcd;
    private final Workload workload;

    /** With certificates, the workload uses a second client port with mutual TLS. */
    IdleEtcd(@Nullable Certificates tls) {
        List<String> secure = FreePorts.takeStable(EtcdPage.MEMBERS).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
        Iterator<String> next = secure.iterator();
        etcd = EtcdCluster.start(
                EtcdPage.MEMBERS, member -> tls == null ? List.of() : tlsFlags(member, next.next(), tls));
        List<String> plain = etcd.members().stream()
                .map(member -> member.clients().getAuthority())
                .toList();
        workload = new Workload(tls == null ? plain : secure, Duration.ofSeconds(1), tls);
    }

    /** The plain port stays, for finding the leader. */
    private static List<String> tlsFlags(EtcdCluster.Member member, String address, Certificates tls) {
        return List.of(
                "--listen-client-urls=" + member.clients() + ",https://" + address,
                "--client-cert-auth",
                "--trusted-ca-file=" + tls.file("ca.crt"),
                "--cert-file=" + tls.file("server.crt"),
                "--key-file=" + tls.file("server.key"));
    }

    Workload workload() {
        return workload;
    }

    /** The CPU time of all members since their start. */
    double cpuSeconds() {
        return IntStream.range(0, EtcdPage.MEMBERS)
                .mapToDouble(index -> ProcessUse.of(etcd.process(index).pid()).cpuSeconds())
                .sum();
    }

    @Override
    public void close() {
        etcd.close();
    }
}
