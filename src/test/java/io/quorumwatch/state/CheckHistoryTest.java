package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.state.CheckFailure.Meaning;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** How a failing write check is weighed, on readings of a model in which m0 leads and has no other symptom. */
@Tag("simulation")
class CheckHistoryTest {

    private static final Profiles PROFILES = Profiles.load();
    private static final String PASSES = "PASSES";
    private static final String TIMES_OUT = "TIMES_OUT";
    private static final String SERVER_TIMES_OUT = "SERVER_TIMES_OUT";
    private static final String UNRECOGNIZED = "UNRECOGNIZED";
    private static final String CLOSED = "CLOSED";
    private static final String IDLE = "idle";

    private ClusterState state = ClusterState.initial(plan(5432));
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private double writes;

    @ParameterizedTest
    @CsvSource({
        "true,  CONNECTION_LIMIT,    write-activity, AGENT_ONLY",
        "true,  UNREACHABLE,         write-activity, AGENT_ONLY",
        "true,  FILTERED,            write-activity, AGENT_ONLY",
        "true,  READ_ONLY,           write-activity, OUTAGE",
        "true,  UNRECOGNIZED,        client-writes,  AGENT_ONLY",
        "false, UNAVAILABLE,         client-writes,  AGENT_ONLY",
        "false, UNRECOGNIZED,        idle,           SETUP",
        "false, REFUSED,             idle,           SETUP",
        "false, FILTERED,            idle,           SETUP",
        "false, ACCESS,              client-writes,  SETUP",
        "false, NO_SPACE,            idle,           OUTAGE",
        "false, UNAVAILABLE,         idle,           OUTAGE",
        "false, TIMES_OUT,           idle,           OUTAGE",
        "false, SERVER_TIMES_OUT,    idle,           OUTAGE",
        "true,  LOCK,                idle,           LOCKED",
        "true,  ACCESS,              idle,           LOCKED_OUT",
        "true,  UNREACHABLE,         idle,           LOCKED_OUT",
        "true,  TLS,                 idle,           LOCKED_OUT",
        "true,  TIMES_OUT,           client-writes,  AGENT_ONLY",
        "true,  TIMES_OUT,           write-activity, OUTAGE",
        "true,  SERVER_TIMES_OUT,    write-activity, OUTAGE",
        "true,  NO_SPACE,            write-activity, OUTAGE",
        "true,  UNRECOGNIZED,        write-activity, OUTAGE",
        "true,  READ_ONLY,           idle,           OUTAGE",
        "true,  REFUSED,             idle,           OUTAGE",
        "true,  FILTERED,            idle,           OUTAGE",
        "true,  CERTIFICATE_EXPIRED, idle,           OUTAGE",
        "true,  CERTIFICATE_EXPIRED, client-writes,  OUTAGE",
        "false, CERTIFICATE_EXPIRED, write-activity, OUTAGE",
        "true,  DATA_FILES,          write-activity, OUTAGE",
        "false, POOL_DISABLED,       write-activity, OUTAGE",
        "true,  TLS,                 client-writes,  AGENT_ONLY"
    })
    void weighsAFailure(boolean passedBefore, String result, String counter, Meaning expected) {
        run(passedBefore ? 5 : 0, "m0", PASSES, counter);
        run(20, "m0", result, counter);

        assertThat(meanings("m0")).containsExactly(expected);
        assertThat(state.serving("m0", now).serves()).isEqualTo(expected != Meaning.OUTAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "true, CLOSED, idle, true",
        "true, CLOSED, write-activity, false",
        "false, CLOSED, idle, false",
        "true, RATE_LIMIT, idle, true",
        "true, RATE_LIMIT, write-activity, false",
        "true, ACCESS, idle, false"
    })
    void aClosedConnectionOrARateLimitHidesTheServiceUnlessSomethingElseExplainsIt(
            boolean passedBefore, String result, String counter, boolean hidden) {
        run(passedBefore ? 5 : 0, "m0", PASSES, counter);
        run(20, "m0", result, counter);

        assertThat(TurnedAway.hidingService(state, now)).isEqualTo(hidden ? List.of("m0") : List.of());
    }

    @Test
    void backgroundWritesExcuseNothing() {
        run(5, "m0", PASSES, "write-activity");
        run(6, "m0", "CONNECTION_LIMIT", IDLE);
        for (int checkpoint = 0; checkpoint < 5; checkpoint++) {
            run(13, "m0", "CONNECTION_LIMIT", IDLE);
            run(2, "m0", "CONNECTION_LIMIT", "write-activity");

            assertThat(meanings("m0")).containsExactly(Meaning.OUTAGE);
        }
    }

    @Test
    void aCheckThatPassedElsewhereProvesItsSettingsButNotThisAddress() {
        run(5, "m0", PASSES, IDLE);

        run(2, "m1", "READ_ONLY", IDLE);
        assertThat(meanings("m1")).containsExactly(Meaning.OUTAGE);
        run(2, "m1", "REFUSED", IDLE);
        assertThat(meanings("m1")).containsExactly(Meaning.SETUP);
    }

    @Test
    void onlyAReloadThatChangesTheSettingsMakesThemUnproven() {
        run(5, "m0", PASSES, IDLE);
        state = state.withPlan(plan(5432, "m2"));
        run(2, "m0", "REFUSED", IDLE);
        assertThat(meanings("m0")).containsExactly(Meaning.OUTAGE);

        state = state.withPlan(plan(6432));
        run(2, "m0", "REFUSED", IDLE);
        assertThat(meanings("m0")).containsExactly(Meaning.SETUP);
    }

    static IntStream seeds() {
        return Seeds.first(10);
    }

    /** No failure is dropped, a denial is never an outage, and no history excuses a fault of every new client, or a timeout without confirmed writes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void keepsItsPromisesInRandomHistories(int seed) {
        Random random = new Random(seed);
        List<String> counters = List.of(IDLE, "write-activity", "client-writes");
        for (int phase = 0; phase < 40; phase++) {
            Fault fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
            String result = List.of(PASSES, TIMES_OUT, UNRECOGNIZED, fault.name(), fault.name())
                    .get(random.nextInt(5));
            String counter = counters.get(random.nextInt(counters.size()));
            run(20 + random.nextInt(20), "m0", result, counter);

            boolean serves = state.serving("m0", now).serves();
            assertThat(meanings("m0")).hasSize(result.equals(PASSES) ? 0 : 1);
            assertThat(serves).isEqualTo(!meanings("m0").contains(Meaning.OUTAGE));
            if (List.of("CERTIFICATE_EXPIRED", "DATA_FILES", "POOL_DISABLED").contains(result)) {
                assertThat(serves).as("%s with %s", result, counter).isFalse();
            } else if (counter.equals("client-writes") || !check(result).failed()) {
                assertThat(serves).as("%s with %s", result, counter).isTrue();
            } else if (result.equals(TIMES_OUT) || result.equals("NO_SPACE")) {
                assertThat(serves).as("%s with %s", result, counter).isFalse();
            }
        }
    }

    private static WatchPlan plan(long port, String... more) {
        String[] names = more.length == 0 ? new String[] {"m0", "m1"} : new String[] {"m0", "m1", more[0]};
        ClusterConfig cluster = TestClusters.of("c", "patroni", Map.of("postgres-port", port), names);
        Profile profile = PROFILES.profile(cluster);
        return WatchPlan.of(cluster, profile.voters(), profile.thresholds());
    }

    private List<Meaning> meanings(String member) {
        return state.member(member).checkFailures().stream()
                .map(CheckFailure::meaning)
                .toList();
    }

    /** The counter grows in each second. */
    private void run(int seconds, String checked, String result, String counter) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            writes += counter.equals(IDLE) ? 0 : 1;
            for (ObservedMember member : state.members()) {
                Signals.Builder signals = new Signals.Builder();
                signals.set(Signal.IN_GROUP, 1);
                signals.set(Signal.HEARS_LEADER, 1);
                signals.set(Signal.LEADS, member.name().equals("m0") ? 1 : 0);
                signals.set(counter.equals(IDLE) ? "write-activity" : counter, writes);
                List<ClientCheck> checks = member.name().equals(checked) ? List.of(check(result)) : List.of();
                state = state.with(MemberReading.failed("c", member.name(), "member", now, now, null, false)
                        .with(signals.build(), MemberStatus.NONE.withChecks(checks)));
            }
        }
    }

    private ClientCheck check(String result) {
        return switch (result) {
            case PASSES -> Records.clientCheck(Kind.WRITE, Outcome.PASSED, now, 0.1, null);
            case TIMES_OUT -> Records.clientCheck(Kind.WRITE, Outcome.TIMED_OUT, now, 5, "no response");
            case SERVER_TIMES_OUT -> Records.clientCheck(Kind.WRITE, Outcome.FAILED, now, 4, "statement timeout");
            case CLOSED ->
                new ClientCheck(
                        Kind.WRITE,
                        Outcome.DENIED,
                        now,
                        0.1,
                        "closed",
                        Fault.UNREACHABLE,
                        RequestFailure.HANDSHAKE_CLOSED,
                        null,
                        Map.of(),
                        null);
            case UNRECOGNIZED -> Records.clientCheck(Kind.WRITE, Outcome.FAILED, now, 0.1, "error");
            default ->
                Records.clientCheck(
                        Kind.WRITE, Fault.valueOf(result).outcome(), now, 0.1, "error", Fault.valueOf(result));
        };
    }
}
