package io.quorumwatch.state;

import static io.quorumwatch.bus.RequestFailure.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.member.MemberWatcher;
import io.quorumwatch.watcher.rule.ConcernJudge;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promise: a member is "not serving" only on evidence about the server, and any other lasting failure fires a condition. */
@Tag("simulation")
class OutageEvidenceTest {

    private static final List<String> PROFILES = List.of("etcd", "vault", "consul", "nomad", "zookeeper", "patroni");

    private static final List<RequestFailure> PROOF = List.of(
            RequestFailure.of(Kind.REFUSED, null),
            RequestFailure.CONNECT_TIMEOUT,
            TIMEOUT,
            RequestFailure.HANDSHAKE_TIMEOUT,
            RequestFailure.ofTls(TlsFault.SERVER_ERROR, "internal_error"),
            RequestFailure.ofTls(TlsFault.EXPIRED, "expired"));

    /** A kind that is added later is among these. */
    private static final List<RequestFailure> NO_PROOF = Stream.concat(
                    Stream.of(Kind.values())
                            .filter(kind -> !Set.of(Kind.REFUSED, Kind.CONNECT_TIMEOUT, Kind.TIMEOUT)
                                    .contains(kind))
                            .map(kind -> RequestFailure.of(kind, "error")),
                    Stream.of(
                            RequestFailure.HANDSHAKE_CLOSED,
                            RequestFailure.ofStatus(503),
                            RequestFailure.ofTls(TlsFault.UNTRUSTED, "error"),
                            RequestFailure.ofTls(TlsFault.CLIENT_CERTIFICATE, "error")))
            .toList();

    private enum Request {
        SCRAPE,
        PROBE,
        CHECK
    }

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private ClusterState state;
    private ConcernJudge judge;
    private int unapplied;

    static IntStream seeds() {
        return Seeds.first(12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyListedEvidenceMakesAnOutage(int seed) {
        Random random = new Random(seed);
        start(PROFILES.get(seed % PROFILES.size()));
        for (int phase = 0; phase < 15; phase++) {
            Map<Request, RequestFailure> failures = new EnumMap<>(Request.class);
            do {
                failures.put(pick(List.of(Request.values()), random), pick(NO_PROOF, random));
            } while (random.nextBoolean());
            Set<String> affected =
                    pick(List.of(Set.of("m0"), Set.of("m1"), Set.of("m0", "m2"), Set.of("m0", "m1", "m2")), random);

            for (int second = 25 + random.nextInt(20); second > 0; second--) {
                tick(affected, failures);
                assertThat(state.service(now).fails())
                        .as("%s on %s", failures, affected)
                        .isFalse();
                assertThat(state.members())
                        .as("%s on %s", failures, affected)
                        .noneMatch(member -> state.serving(member.name(), now).fails());
            }
            assertThat(judge.heartbeat(now).stream().filter(Verdict::firing).map(Verdict::subject))
                    .as("%s", failures)
                    .containsAll(affected);
        }

        run(5, Map.of());
        run(8, Map.of(pick(List.of(Request.PROBE, Request.CHECK), random), pick(PROOF, random)));
        assertThat(state.service(now).fails()).isTrue();
    }

    /** The agent's network fails and returns. Its checks then lag behind its scrapes, and a busy member always has entries to apply. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theEndOfTheAgentsBlindnessIsNoOutage(int seed) {
        Random random = new Random(seed);
        start(PROFILES.get(seed % PROFILES.size()));
        for (int round = 0; round < 10; round++) {
            run(5 + random.nextInt(40), Map.of(Request.SCRAPE, TIMEOUT, Request.CHECK, TIMEOUT));
            ClientCheck outdated = Checker.reevaluate(passedAt(now.minusSeconds(random.nextInt(8))), TIMEOUT);
            int outdatedSeconds = random.nextInt(6);
            unapplied = random.nextInt(3);

            for (int second = 0; second < 15; second++) {
                now = now.plusSeconds(1);
                ClientCheck check = second < outdatedSeconds ? outdated : passedAt(now);
                for (ObservedMember member : state.members()) {
                    read(member.name(), null, MemberStatus.NONE.withChecks(List.of(check)));
                    assertThat(state.service(now).fails())
                            .as("second %d of round %d: %s", second, round, state.service(now))
                            .isFalse();
                    assertThat(state.serving(member.name(), now).fails()).isFalse();
                }
            }
            assertThat(state.service(now).serves()).isTrue();
        }

        run(20, Map.of(Request.SCRAPE, TIMEOUT, Request.CHECK, TIMEOUT));
        run(8, Map.of(Request.CHECK, TIMEOUT));
        assertThat(state.service(now).fails()).as("checks that keep failing").isTrue();
    }

    /** As Vault does while its storage backend is down. */
    @Test
    void serversThatRespondOnlyWithTheirOwnErrorDoNotServe() {
        start("vault");
        for (int second = 0; second < 30; second++) {
            now = now.plusSeconds(1);
            ClientCheck check =
                    Records.clientCheck(ClientCheck.Kind.WRITE, ClientCheck.Outcome.FAILED, now, 0.1, "status 500");
            for (ObservedMember member : state.members()) {
                read(member.name(), RequestFailure.ofStatus(500), MemberStatus.NONE.withChecks(List.of(check)));
            }
        }

        assertThat(state.service(now).fails()).isTrue();
    }

    private static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static ClientCheck passedAt(Instant start) {
        return Records.clientCheck(ClientCheck.Kind.WRITE, ClientCheck.Outcome.PASSED, start, 0.1, null);
    }

    private void start(String profile) {
        ClusterConfig cluster = TestClusters.of("c", profile, Map.of(), "m0", "m1", "m2");
        WatchPlan plan = Profiles.load().profile(cluster).plan(cluster);
        state = ClusterState.initial(plan);
        judge = new ConcernJudge(plan, MemberWatcher.rules());
        run(5, Map.of());
    }

    private void run(int seconds, Map<Request, RequestFailure> failures) {
        for (int second = 0; second < seconds; second++) {
            tick(Set.of("m0", "m1", "m2"), failures);
        }
    }

    private void tick(Set<String> affected, Map<Request, RequestFailure> failures) {
        now = now.plusSeconds(1);
        for (ObservedMember member : state.members()) {
            Map<Request, RequestFailure> own = affected.contains(member.name()) ? failures : Map.of();
            ClientCheck passed = passedAt(now);
            ClientCheck check =
                    own.containsKey(Request.CHECK) ? Checker.reevaluate(passed, own.get(Request.CHECK)) : passed;
            RequestFailure probe = own.get(Request.PROBE);
            MemberStatus.Connection connection =
                    new MemberStatus.Connection(now, probe == null ? null : probe.reason(), null, null, null, probe);
            read(
                    member.name(),
                    own.get(Request.SCRAPE),
                    MemberStatus.of(connection).withChecks(List.of(check)));
        }
        var unused = judge.judge(now);
    }

    private void read(String member, @Nullable RequestFailure failure, MemberStatus status) {
        Signals.Builder signals = new Signals.Builder();
        if (failure == null) {
            signals.set(Signal.IN_GROUP, 1);
            signals.set(Signal.HEARS_LEADER, 1);
            signals.set(Signal.LEADS, member.equals("m0") ? 1 : 0);
            if (unapplied > 0) {
                signals.set(Signal.COMMIT_INDEX, now.getEpochSecond() * 10.0);
                signals.set(Signal.APPLIED_INDEX, now.getEpochSecond() * 10.0 - unapplied);
            }
        }
        MemberReading reading = new MemberReading(
                "c",
                member,
                "member",
                now,
                now,
                failure == null ? null : failure.reason(),
                false,
                false,
                signals.build(),
                Map.of(),
                null,
                null,
                null,
                null,
                null,
                status,
                failure);
        state = state.with(reading);
        judge.read(reading);
    }
}
