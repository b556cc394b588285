package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.rule.JudgePanel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Feeds recorded or generated scrapes through the etcd profile and its rules, in virtual time. */
final class EtcdEvaluation {

    private static final Profiles PROFILES = Profiles.load();

    /** The metrics of one member at one time, beyond those of a healthy Raft member. */
    @FunctionalInterface
    interface Metrics {
        String of(int member, long second);
    }

    private final ClusterConfig cluster;
    private final LookReader reader;
    private final JudgePanel panel;
    private final List<Verdict> verdicts = new ArrayList<>();
    private Function<Integer, @Nullable ProbeResult> probes = member -> null;
    private @Nullable MemberReading latest;
    private long second;

    EtcdEvaluation(ClusterConfig cluster) {
        this.cluster = cluster;
        reader = PROFILES.readerFor(cluster);
        panel = new JudgePanel(PROFILES.profile(cluster).plan(cluster));
    }

    /** Members m1, m2 and so on with the ids 1, 2 and so on; m1 leads. */
    static EtcdEvaluation of(int size, int pollSeconds) {
        String[] names = IntStream.rangeClosed(1, size).mapToObj(id -> "m" + id).toArray(String[]::new);
        return new EtcdEvaluation(
                TestClusters.changed(TestClusters.of("kv", "etcd", Map.of(), names), Duration.ofSeconds(pollSeconds)));
    }

    static String indexes(long committed, long applied) {
        return "etcd_server_proposals_committed_total %d\netcd_server_proposals_applied_total %d\n"
                .formatted(committed, applied);
    }

    ClusterConfig cluster() {
        return cluster;
    }

    void probes(Function<Integer, @Nullable ProbeResult> byMember) {
        probes = byMember;
    }

    void run(int seconds, Metrics metrics) {
        for (long end = second + seconds;
                second < end;
                second += cluster.pollEvery().toSeconds()) {
            for (int member = 1; member <= cluster.members().size(); member++) {
                accept(Looks.page(
                                cluster, "m" + member, 1000 * second + member, raft(member), metrics.of(member, second))
                        .withProbe(probes.apply(member)));
            }
        }
    }

    void accept(Look scrape) {
        latest = reader.read(scrape);
        verdicts.addAll(panel.read(latest));
    }

    MemberReading latest() {
        return Objects.requireNonNull(latest);
    }

    /** What is firing now, as {@code condition} or {@code condition member}. */
    List<String> firing() {
        return names(panel.standing(latest().answeredAt()));
    }

    List<Verdict> standing() {
        return panel.standing(latest().answeredAt());
    }

    List<String> everFired() {
        return names(verdicts);
    }

    Verdict firing(String condition) {
        return panel.standing(latest().answeredAt()).stream()
                .filter(verdict -> verdict.firing() && verdict.condition().equals(condition))
                .findFirst()
                .orElseThrow(() -> new AssertionError(condition + " is not among " + firing()));
    }

    private static List<String> names(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(Verdict::firing)
                .map(verdict -> verdict.condition() + (verdict.subject() == null ? "" : " " + verdict.subject()))
                .distinct()
                .sorted()
                .toList();
    }

    private String raft(int member) {
        StringBuilder text = new StringBuilder(
                "etcd_server_id{server_id=\"%d\"} 1\netcd_server_has_leader 1\netcd_server_is_leader %d\n"
                        .formatted(member, member == 1 ? 1 : 0));
        for (int peer = 1; peer <= cluster.members().size(); peer++) {
            if (peer != member) {
                text.append("etcd_network_active_peers{Local=\"%d\",Remote=\"%d\"} 1\n".formatted(member, peer));
            }
        }
        return text.toString();
    }
}
