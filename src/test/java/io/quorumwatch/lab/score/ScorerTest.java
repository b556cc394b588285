package io.quorumwatch.lab.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.lab.score.Observed.Advice;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Observed.Status;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.score.Truth.Restart;
import io.quorumwatch.lab.score.Truth.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test changes a trial in which m0 fails from second 0 to 60 and the agent gets everything right. */
class ScorerTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");

    private final Map<String, List<Write>> writes = new TreeMap<>();
    private final Map<String, List<Status>> readiness = new TreeMap<>();
    private final List<Restart> restarts = new ArrayList<>();
    private final List<Advice> advice = new ArrayList<>();
    private List<Status> health = statuses();
    private List<IncidentChange> incidents = List.of(open(8, "member-stopped", "m0"), resolved(70));
    private Map<String, List<Write>> uses = writes;
    private boolean splitBrain;
    private boolean matrix;
    private String fault = "kill";
    private Set<String> accepted = Set.of("member-stopped");

    @BeforeEach
    void describeTheTrial() {
        for (String member : MEMBERS) {
            fails(member, 0, 0);
            readiness.put(member, statuses());
        }
        fails("m0", 0, 60);
        readiness.put("m0", statuses(14, 74));
    }

    @Test
    void acceptsResponsesWithinTheAllowedDelay() {
        assertThat(missed()).isEmpty();
        assertThat(score().members().scored()).isGreaterThan(250);
    }

    @Test
    void scoresReadinessByItsPromiseAndByWritesAlone() {
        uses = new TreeMap<>(writes);
        uses.put("m0", writes.get("m1"));
        readiness.put("m0", statuses());
        assertThat(missed()).isEmpty();
        assertThat(score().members().wrong()).isZero();
        assertThat(score().membersByWrites().wrong()).isEqualTo(43);
    }

    @Test
    void countsEachSecondBeyondTheDelay() {
        readiness.put("m0", statuses(20, 80));
        assertThat(score().members().wrong()).isEqualTo(10);
    }

    @Test
    void takesNoResponseAsWrong() {
        readiness.remove("m1");
        assertThat(missed()).containsOnly(Check.MEMBER);
    }

    @Test
    void doesNotLetAnElectionFlipAnotherMember() {
        fails("m1", 0, 3);
        assertThat(missed()).isEmpty();
        readiness.put("m1", statuses(2, 5));
        assertThat(missed()).containsExactly(Check.MEMBER);
    }

    @Test
    void expectsTheClusterToServeWhileAnyMemberDoes() {
        fails("m1", 0, 60);
        readiness.put("m1", statuses(5, 65));
        health = statuses(20, 65);
        assertThat(missed()).containsExactly(Check.HEALTH);

        fails("m2", 0, 60);
        readiness.put("m2", statuses(5, 65));
        assertThat(missed()).isEmpty();
        assertThat(score().detections()).containsExactly(20_000L);
        health = statuses();
        assertThat(missed()).containsExactly(Check.HEALTH);
    }

    @Test
    void needsTheRightCauseAndMember() {
        incidents = List.of(open(8, "member-frozen", "m0"));
        assertThat(missed()).containsExactly(Check.CAUSE);
        incidents = List.of(open(8, "member-stopped", "m1"));
        assertThat(missed()).containsExactly(Check.CAUSE);
        incidents = List.of(open(8, "member-stopped", "m0", "m1"));
        assertThat(missed()).containsExactly(Check.CAUSE);
        incidents = List.of(open(8, "unknown"), open(32, "member-stopped", "m1->m0"));
        assertThat(missed()).isEmpty();
    }

    @Test
    void acceptsNoIncidentOnlyIfNoClientFailedForLong() {
        incidents = List.of();
        accepted = Set.of(Scorer.NO_INCIDENT);
        assertThat(missed()).containsExactly(Check.CAUSE);
        fails("m0", 0, 4);
        readiness.put("m0", statuses());
        assertThat(missed()).isEmpty();
    }

    @Test
    void takesAnyIncidentOr503InASilentTrialAsAFalseAlarm() {
        accepted = Set.of(Scorer.SILENT);
        fails("m0", 0, 0);
        readiness.put("m0", statuses());
        incidents = List.of();
        assertThat(missed()).isEmpty();
        incidents = List.of(open(2, "member-stopped", "m0"), resolved(4));
        assertThat(missed()).containsExactly(Check.FALSE_ALARM);
        incidents = List.of();
        health = statuses(2, 4);
        assertThat(missed()).contains(Check.FALSE_ALARM);
    }

    @Test
    void needsEveryMemberRestartedWithoutAPageInARollingRestart() {
        fault = Scorer.ROLLING_RESTART;
        assertThat(missed()).containsExactly(Check.REFUSED_RESTART, Check.REFUSED_RESTART, Check.REFUSED_RESTART);
        MEMBERS.forEach(member -> restarts.add(new Restart(member, 80_000, 85_000, true)));
        assertThat(missed()).isEmpty();
        incidents =
                List.of(new IncidentChange(8000, "i", false, "member-stopped", List.of("m0"), List.of(), true, null));
        assertThat(missed()).containsExactly(Check.FALSE_ALARM);
    }

    @Test
    void needsAPageAndAllowsA503WhereASplitBrainThreatens() {
        splitBrain = true;
        health = statuses(20, 65);
        assertThat(missed()).containsExactly(Check.NO_PAGE);
        incidents =
                List.of(new IncidentChange(8000, "i", false, "member-stopped", List.of("m0"), List.of(), true, null));
        assertThat(missed()).isEmpty();
    }

    @Test
    void findsAResolutionDuringTheOutageAndBetweenFlaps() {
        incidents = List.of(open(8, "member-stopped", "m0"), resolved(50));
        assertThat(missed()).containsExactly(Check.EARLY_RESOLUTION);
        writes.get("m0").replaceAll(write -> new Write(write.at(), write.ok() || write.at() / 4000 == 12));
        assertThat(missed()).containsExactly(Check.EARLY_RESOLUTION);
    }

    @Test
    void allowsAResolutionOnlyAfterTheFirstCrashOfALoop() {
        fails("m0", 0, 0);
        writes.get("m0").replaceAll(write -> new Write(write.at(), write.at() >= 60_000 || write.at() % 20_000 > 8000));
        incidents = List.of(open(3, "member-stopped", "m0"), resolved(15));
        assertThat(missed()).contains(Check.EARLY_RESOLUTION);
        fault = "crash-loop";
        assertThat(missed()).doesNotContain(Check.EARLY_RESOLUTION);
        for (int second : List.of(5, 25, 35)) {
            incidents = List.of(open(3, "member-stopped", "m0"), resolved(second));
            assertThat(missed()).contains(Check.EARLY_RESOLUTION);
        }
    }

    @Test
    void findsAnOutageThatTheMatrixHidesOrCallsServing() {
        matrix = true;
        MEMBERS.forEach(member -> fails(member, 0, 60));
        incidents = List.of(saying("serving", false));
        health = statuses(40, 65);
        assertThat(missed()).contains(Check.HIDDEN_OUTAGE, Check.WRONG_IMPACT);
        incidents = List.of(saying("not-serving", true), resolved(70));
        health = statuses(34, 65);
        assertThat(missed())
                .doesNotContain(Check.HIDDEN_OUTAGE, Check.WRONG_IMPACT, Check.FALSE_OUTAGE, Check.FALSE_PAGE);
    }

    @Test
    void aBlindAgentMayPageButNotDeclareAnOutage() {
        matrix = true;
        fails("m0", 0, 0);
        health = statuses(5, 65);
        incidents = List.of(saying("unknown", true));
        assertThat(missed()).contains(Check.FALSE_PAGE, Check.HEALTH);
        fault = ServicePromises.CREDENTIALS_REVOKED;
        assertThat(missed()).isEmpty();
        incidents = List.of(saying("not-serving", true));
        assertThat(missed()).containsExactly(Check.FALSE_OUTAGE);
    }

    private static IncidentChange saying(String impact, boolean pages) {
        return new IncidentChange(8000, "i", false, "member-stopped", List.of("m0"), List.of(), pages, impact);
    }

    @Test
    void findsAFalseDataLossAlert() {
        incidents = List.of(new IncidentChange(
                8000, "i", false, "member-stopped", List.of("m0"), List.of("history-lost"), false, null));
        assertThat(missed()).containsExactly(Check.DATA_LOSS);
    }

    @Test
    void findsAnApprovalThatWouldLoseTheMajority() {
        advice.add(new Advice(40_000, "m0", true, "already-down"));
        assertThat(missed()).isEmpty();
        advice.add(new Advice(40_000, "m1", true, "tolerated"));
        assertThat(missed()).containsExactly(Check.UNSAFE_RESTART);
    }

    @Test
    void findsARestartThatStopsWritesForLongerThanAnElection() {
        restarts.add(new Restart("m1", 80_000, 90_000, true));
        advice.add(new Advice(80_000, "m1", true, "tolerated"));
        MEMBERS.forEach(member -> alsoFails(member, 80, 83));
        assertThat(missed()).isEmpty();
        MEMBERS.forEach(member -> alsoFails(member, 80, 91));
        assertThat(missed()).containsExactly(Check.UNSAFE_RESTART);

        advice.set(0, new Advice(80_000, "m1", false, "not-serving"));
        assertThat(missed()).isEmpty();
        assertThat(score().restarts()).isZero();
    }

    private void fails(String member, int from, int until) {
        writes.put(
                member,
                new ArrayList<>(IntStream.rangeClosed(-10, 110)
                        .mapToObj(second -> new Write(second * 1000L, true))
                        .toList()));
        alsoFails(member, from, until);
    }

    private void alsoFails(String member, int from, int until) {
        writes.get(member)
                .replaceAll(write -> new Write(
                        write.at(), write.ok() && (write.at() < from * 1000L || write.at() >= until * 1000L)));
    }

    /** 200 at first, then alternating at these seconds. */
    private static List<Status> statuses(int... changes) {
        List<Status> statuses = new ArrayList<>(List.of(new Status(-10_000, 200, "")));
        for (int second : changes) {
            statuses.add(new Status(second * 1000L, statuses.size() % 2 == 1 ? 503 : 200, ""));
        }
        return statuses;
    }

    private static IncidentChange open(int second, String cause, String... subjects) {
        return new IncidentChange(second * 1000L, "i", false, cause, List.of(subjects), List.of(), false, null);
    }

    private static IncidentChange resolved(int second) {
        return new IncidentChange(second * 1000L, "i", true, "member-stopped", List.of("m0"), List.of(), false, null);
    }

    private List<Check> missed() {
        return score().misses().stream().map(Miss::check).toList();
    }

    private Score score() {
        Truth truth = new Truth(
                "kv",
                List.of(new Injected(fault, List.of("m0"))),
                0,
                30_000,
                45_000,
                60_000,
                110_000,
                restarts,
                writes,
                uses,
                matrix,
                List.of());
        return Scorer.score(
                truth,
                new Observed(health, readiness, incidents, advice, 0, 0, List.of(), List.of()),
                new Expectations() {
                    @Override
                    public Set<String> acceptedCauses(String kind) {
                        return accepted;
                    }

                    @Override
                    public boolean risksSplitBrain(String kind) {
                        return splitBrain;
                    }
                });
    }
}
