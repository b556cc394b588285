package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.state.Service.Reason;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises about a cluster's service, on readings of a model in which m0 leads. No rule takes part. */
@Tag("simulation")
class ServiceTest {

    private static final Profiles PROFILES = Profiles.load();

    /** What one member shows in a second. */
    private enum Shows {
        HEALTH,
        NO_LEADER,
        FALLING_LEADERS,
        FAILING_WRITES,
        DENIED_WRITES,
        EXPIRED_CERTIFICATE,
        UNTRUSTED_CERTIFICATE,
        REJECTED_TOKEN,
        CLOSED_MONITORING_PORT,
        BLOCKED_MONITORING_PORT,
        KILLED
    }

    private static final List<Shows> OUTAGES = List.of(
            Shows.NO_LEADER, Shows.FALLING_LEADERS, Shows.FAILING_WRITES, Shows.EXPIRED_CERTIFICATE, Shows.KILLED);

    private static final List<Shows> BLIND_SPOTS = List.of(
            Shows.UNTRUSTED_CERTIFICATE,
            Shows.REJECTED_TOKEN,
            Shows.CLOSED_MONITORING_PORT,
            Shows.BLOCKED_MONITORING_PORT);

    private ClusterState state;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int term = 1;

    static Stream<Arguments> histories() {
        return Stream.of("etcd", "vault", "nomad", "consul", "zookeeper", "patroni")
                .flatMap(profile -> Seeds.first(5).mapToObj(seed -> Arguments.of(profile, seed)));
    }

    @ParameterizedTest
    @MethodSource("histories")
    void followsTheTruthInRandomHistories(String profile, int seed) {
        watch(profile, 3, 3);
        Random random = new Random(seed);
        int allowance = (int) state.plan().periods().electionAllowance().toSeconds();
        for (int phase = 0; phase < 20; phase++) {
            assertThat(run(10, member -> random.nextBoolean() ? Shows.HEALTH : Shows.DENIED_WRITES)
                            .get(9)
                            .serves())
                    .isTrue();
            List<Shows> faults = random.nextBoolean() ? OUTAGES : BLIND_SPOTS;
            Shows fault = faults.get(random.nextInt(faults.size()));
            List<Service> during = run(allowance + 6 + random.nextInt(30), member -> fault);

            assertThat(during.subList(allowance + 5, during.size()))
                    .as("%s", fault)
                    .allMatch(service -> !service.ready() && service.fails() == OUTAGES.contains(fault));
            assertThat(during.stream().dropWhile(Service::ready))
                    .as("%s", fault)
                    .noneMatch(Service::ready);
            assertThat(during).as("%s", fault).noneMatch(service -> service.fails() && BLIND_SPOTS.contains(fault));
        }
    }

    @ParameterizedTest
    @MethodSource("histories")
    void staysReadyWhateverHappensToOneFollower(String profile, int seed) {
        watch(profile, 3, 3);
        Random random = new Random(seed);
        run(5, member -> Shows.HEALTH);
        for (int phase = 0; phase < 20; phase++) {
            Shows fault = Shows.values()[random.nextInt(Shows.values().length)];

            assertThat(run(1 + random.nextInt(40), member -> member == 2 ? fault : Shows.HEALTH))
                    .as("%s", fault)
                    .allMatch(Service::ready);
        }
    }

    @Test
    void isNotReadyBeforeItsFirstProof() {
        watch("etcd", 3, 3);

        assertThat(state.service(now).ready()).isFalse();
        assertThat(run(30, member -> Shows.NO_LEADER)).noneMatch(Service::ready);
        assertThat(state.service(now).reason()).isEqualTo(Reason.NO_LEADER);
    }

    @Test
    void staysReadyThroughAnElection() {
        watch("etcd", 3, 3);
        run(10, member -> Shows.HEALTH);

        assertThat(run(4, member -> Shows.NO_LEADER)).allMatch(service -> service.ready() && !service.serves());
        assertThat(run(1, member -> Shows.HEALTH)).allMatch(Service::serves);
    }

    @Test
    void claimsNoOutageOfVotersThatItDoesNotWatch() {
        watch("etcd", 1, 3);
        run(10, member -> Shows.HEALTH);

        assertThat(run(10, member -> Shows.NO_LEADER).get(9).reason()).isEqualTo(Reason.CANNOT_SEE);
    }

    @Test
    void namesFailingWrites() {
        watch("consul", 3, 3);
        run(10, member -> Shows.HEALTH);

        assertThat(run(10, member -> Shows.FAILING_WRITES).get(9).reason()).isEqualTo(Reason.WRITES_FAILING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni", "consul"})
    void takesNoIdleFollowerAsProofWhileItsLeaderRejectsWrites(String profile) {
        watch(profile, 3, 3);
        run(10, member -> Shows.HEALTH);

        assertThat(run(30, member -> member == 0 ? Shows.FAILING_WRITES : Shows.HEALTH)
                        .get(29)
                        .fails())
                .isTrue();
    }

    @Test
    void doesNotCountItsOwnPause() {
        watch("etcd", 3, 3);
        run(10, member -> Shows.HEALTH);
        now = now.plusSeconds(30);

        assertThat(state.service(now).ready()).isFalse();
        assertThat(run(2, member -> Shows.BLOCKED_MONITORING_PORT)).allMatch(Service::ready);
    }

    @Test
    void needsNewProofAfterALongPause() {
        watch("etcd", 3, 3);
        run(10, member -> Shows.HEALTH);

        now = now.plusSeconds(300);

        assertThat(run(2, member -> Shows.BLOCKED_MONITORING_PORT))
                .noneMatch(service -> service.ready() || service.fails());
    }

    private void watch(String profileName, int watched, int voters) {
        String[] names = IntStream.range(0, watched).mapToObj(i -> "m" + i).toArray(String[]::new);
        ClusterConfig cluster = TestClusters.of("c", profileName, Map.of("committee-size", (long) voters), names);
        Profile profile = PROFILES.profile(cluster);
        state = ClusterState.initial(WatchPlan.of(cluster, profile.voters(), profile.thresholds()));
    }

    /** The service after each second. */
    @CanIgnoreReturnValue
    private List<Service> run(int seconds, IntFunction<Shows> members) {
        List<Service> services = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            term += members.apply(0) == Shows.FALLING_LEADERS && second % 2 == 0 ? 1 : 0;
            for (int i = 0; i < state.members().size(); i++) {
                state = state.with(reading(state.members().get(i), i == 0, members.apply(i)));
            }
            services.add(state.service(now));
        }
        return services;
    }

    private MemberReading reading(ObservedMember member, boolean first, Shows shows) {
        ScrapeFailure failure = switch (shows) {
            case KILLED, CLOSED_MONITORING_PORT -> ScrapeFailure.REFUSED;
            case BLOCKED_MONITORING_PORT -> ScrapeFailure.TIMEOUT;
            case REJECTED_TOKEN -> ScrapeFailure.UNAUTHORIZED;
            default -> null;
        };
        List<ClientCheck> checks = switch (shows) {
            case FAILING_WRITES -> check(Kind.WRITE, Outcome.FAILED);
            case DENIED_WRITES -> check(Kind.WRITE, Outcome.DENIED);
            case CLOSED_MONITORING_PORT -> check(Kind.CONNECT, Outcome.PASSED);
            default -> List.of();
        };
        String tls = switch (shows) {
            case EXPIRED_CERTIFICATE -> "its certificate has expired";
            case UNTRUSTED_CERTIFICATE -> "its certificate is not signed by a trusted authority";
            default -> null;
        };
        MemberStatus status =
                MemberStatus.of(Records.connection(now, tls == null ? null : ScrapeFailure.TLS, tls, null));
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.LEADS, first && shows != Shows.NO_LEADER ? 1 : 0);
        signals.set(Signal.HEARS_LEADER, shows == Shows.NO_LEADER ? 0 : 1);
        signals.set(Signal.TERM, term);
        signals.set(Signal.COMMIT_INDEX, 100);
        return MemberReading.failed("c", member.name(), member.config().role(), now, now, failure, false)
                .with(
                        failure == null ? signals.build() : Signals.NONE,
                        (failure == null ? status : MemberStatus.NONE).withChecks(checks));
    }

    private List<ClientCheck> check(Kind kind, Outcome outcome) {
        return List.of(Records.clientCheck(
                kind,
                outcome,
                now,
                0,
                outcome == Outcome.PASSED ? null : "error",
                outcome == Outcome.FAILED ? ClientCheck.Fault.NO_SPACE : null));
    }
}
