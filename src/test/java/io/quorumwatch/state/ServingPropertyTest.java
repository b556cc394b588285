package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.member.Serving.Reason;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises of member readiness, over seeded histories of a modelled etcd cluster whose clients are the ground truth. */
@Tag("simulation")
class ServingPropertyTest {

    private static final Profiles PROFILES = Profiles.load();
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> NAMES = List.of("m0", "m1", "m2");
    private static final int BOUND_SECONDS = 15;
    private static final int FAULT_SECONDS = 40;

    private enum Fault {
        KILLED(Reason.DOWN),
        FROZEN(Reason.DOWN),
        CUT_OFF(Reason.CUT_OFF),
        STALLED(Reason.STALLED),
        SLOW(Reason.LAGGING, Reason.STALLED),
        UNHEALTHY(Reason.UNHEALTHY);

        @SuppressWarnings("ImmutableEnumChecker")
        private final Set<Reason> reasons;

        Fault(Reason... reasons) {
            this.reasons = Set.of(reasons);
        }
    }

    private Random random;
    private ClusterState state;
    private int second;
    private int leader;
    private int electionEnds;
    private int victim;
    private Fault fault;
    private boolean restarted;
    private final List<Double> committed = new ArrayList<>();
    private final double[] applied = new double[3];
    private final int[] probedAt = new int[3];
    private final boolean[] healthy = {true, true, true};

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followsTheFaultyMemberAndNeverFlipsTheOthers(long seed) {
        random = new Random(seed);
        ClusterConfig config = TestClusters.of("kv", "etcd", Map.of(), NAMES.toArray(String[]::new));
        Profile etcd = PROFILES.profile(config);
        state = ClusterState.initial(WatchPlan.of(config, etcd.voters(), etcd.thresholds()));
        Arrays.setAll(probedAt, member -> -random.nextInt(10));
        run(5, 0);

        for (int round = 0; round < 6; round++) {
            Fault injected = Fault.values()[random.nextInt(Fault.values().length)];
            fault = injected;
            victim = random.nextInt(3);
            if (victim == leader) {
                leader = (leader + 1) % 3;
                electionEnds = second + 2 + random.nextInt(3);
            }
            run(FAULT_SECONDS, BOUND_SECONDS);

            fault = null;
            restarted = injected == Fault.KILLED;
            run(BOUND_SECONDS + 1, BOUND_SECONDS);
            assertThat(state.stability(NAMES.get(victim)).droppedOutRecently(now()))
                    .as("a dropout after %s", injected)
                    .isEqualTo(injected != Fault.KILLED);
            run(random.nextInt(20), 0);
        }
        assertThat(state.serving("m0", now().plusSeconds(5)).label()).isEqualTo("unknown");
    }

    /** Checks every member after each second, and the victim once it has had time to change. */
    private void run(int seconds, int settling) {
        for (int elapsed = 1; elapsed <= seconds; elapsed++) {
            second++;
            double last = committed.isEmpty() ? 0 : committed.get(committed.size() - 1);
            committed.add(last + (second < electionEnds ? 0 : 1 + random.nextInt(50)));
            List<Integer> order = new ArrayList<>(List.of(0, 1, 2));
            Collections.shuffle(order, random);
            order.forEach(member -> state = state.with(scrape(member)));
            for (int member = 0; member < 3; member++) {
                Serving serving = state.serving(NAMES.get(member), now());
                String where = "second " + second + ", " + fault + " on m" + victim + ": m" + member + " " + serving;
                if (member != victim || (fault == null && elapsed >= settling)) {
                    assertThat(serving.serves()).as(where).isTrue();
                } else if (elapsed >= settling) {
                    assertThat(serving.reason()).as(where).isIn(fault.reasons);
                }
            }
        }
    }

    private MemberReading scrape(int member) {
        String name = NAMES.get(member);
        Fault own = member == victim ? fault : null;
        if (own == Fault.KILLED || own == Fault.FROZEN) {
            ScrapeFailure failure = own == Fault.KILLED ? ScrapeFailure.REFUSED : ScrapeFailure.TIMEOUT;
            return MemberReading.failed("kv", name, "member", now(), now(), failure, false);
        }
        boolean electing = second < electionEnds;
        if (own != Fault.CUT_OFF && own != Fault.STALLED) {
            int delay = own == Fault.SLOW ? 7 : member == leader ? 0 : random.nextInt(2);
            applied[member] = Math.max(applied[member], committed.get(Math.max(0, committed.size() - 1 - delay)));
        }
        if (second >= probedAt[member] + (healthy[member] ? 10 : 2)) {
            probedAt[member] = second;
            healthy[member] = !electing && own != Fault.UNHEALTHY && own != Fault.CUT_OFF;
        }
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.LEADS, member == leader && !electing ? 1 : 0);
        signals.set(Signal.HEARS_LEADER, electing || own == Fault.CUT_OFF ? 0 : 1);
        signals.set(Signal.COMMIT_INDEX, applied[member]);
        signals.set(Signal.MAJORITY_INDEX, applied[member]);
        boolean victimLinked = fault != Fault.KILLED && fault != Fault.FROZEN && fault != Fault.CUT_OFF;
        Map<String, Boolean> links = new HashMap<>();
        for (int peer = 0; peer < 3; peer++) {
            links.put(NAMES.get(peer), victimLinked || (peer != victim && member != victim));
        }
        links.remove(name);
        boolean first = restarted && member == victim;
        restarted &= !first;
        Connection probe = Records.connection(START.plusSeconds(probedAt[member]), null, null, null);
        return Records.reading(
                        "kv", name, "member", now(), now(), null, false, first, Signals.NONE, links, name, null, null)
                .with(
                        signals.build(),
                        Records.memberStatus(probe, healthy[member], null, null, List.of(), false, null, null));
    }

    private Instant now() {
        return START.plusSeconds(second);
    }
}
