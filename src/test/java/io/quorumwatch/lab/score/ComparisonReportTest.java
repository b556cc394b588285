package io.quorumwatch.lab.score;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.lab.score.ComparedTrial.Alert;
import io.quorumwatch.lab.score.ComparedTrial.Message;
import io.quorumwatch.lab.score.ComparedTrial.Rule;
import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.score.Truth.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Times are seconds since the injection. Each fault ends at 80, and its trial at 95. */
class ComparisonReportTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");
    private static final Rule NO_LEADER = new Rule("NoLeader", "critical", 60_000);
    private static final Rule FAILING = new Rule("Failing", "critical", 300_000);
    private static final Rule DOWN = new Rule("Down", "warning", 30_000);
    private static final String PAGE = "Firing (page): kv is down";

    @Test
    void anAlertThatIsPendingAtTheEndOfTheFaultIsCountedApart() {
        assertThat(report(outage().message(18, PAGE).pending(FAILING, "m1", 10)))
                .contains(
                        "| Outages that paged | 1 of 1 | 0 of 1 (1 more pending) |",
                        "| Median delay of those pages | 18 s | – |",
                        "| The same with the pending ones | 18 s | 310 s |",
                        "| 310 s: Failing (pending) |");
    }

    @Test
    void warningsAndAlertsThatEndedWhilePendingAreNoPages() {
        Sketch trial =
                outage().message(12, "Firing (warning): kv may not be serving").fired(DOWN, "", 5);
        trial.alerts.add(new Alert(NO_LEADER, "m1", at(5), false, false));

        assertThat(report(trial))
                .contains(
                        "| Outages that paged | 0 of 1 | 0 of 1 |",
                        "| Median delay of those pages | – | – |",
                        "| NoLeader | critical | 60 s | 0 | 0 | 0 | 0 | 0 |",
                        "| Down | warning | 30 s | 1 | 0 | 1 | 0 | 1 |",
                        "| Down fired, active from +5 s |");
    }

    @Test
    void theMedianIsOfTheFirstPagesOfTheOutagesThatPaged() {
        assertThat(report(
                        outage().message(10, PAGE)
                                .message(70, PAGE)
                                .pending(FAILING, "m1", 4)
                                .fired(NO_LEADER, "m1", 8),
                        outage().message(20, "Updated (critical): kv is full").pending(FAILING, "m1", -5),
                        outage().message(60, PAGE)))
                .contains(
                        "| Outages that paged | 3 of 3 | 1 of 3 (1 more pending) |",
                        "| Median delay of those pages | 20 s | 68 s |",
                        "| The same with the pending ones | 20 s | 184 s |",
                        "| The same if every `for` were 0 | – | 2 s |");
    }

    @Test
    void aRuleThatWasActiveBeforeAFaultIsReported() {
        assertThat(report(outage().pending(FAILING, "m1", -5), outage().pending(FAILING, "m1", 10)))
                .contains("active before the fault: {Failing=1}");
    }

    @Test
    void theAgentsPendingPagesCountLikeThoseOfPrometheus() {
        Sketch fault = harmless().pending(FAILING, "m1", 10);
        Sketch job = job().pending(FAILING, "m1", 10);
        Stream.of(fault, job).forEach(each -> each.pendingPages.add(new Message(at(310), "connections-failing m1")));

        assertThat(report(fault, job))
                .contains(
                        "other faults | 0 of 1 (1 more pending) | 0 of 1 (1 more pending) |",
                        "routine jobs | 0 of 1 | 0 of 1 |");
    }

    @Test
    void theWritesDecideWhatIsAnOutage() {
        assertThat(report(
                        new Sketch(30, MEMBERS),
                        new Sketch(29, MEMBERS).message(18, PAGE),
                        new Sketch(80, List.of("m0")).fired(NO_LEADER, "m0", 5)))
                .contains(
                        "| Outages that paged | 0 of 1 | 0 of 1 |",
                        "other faults | 1 of 1 | 0 of 1 |",
                        "a member failed its clients | 0 of 1 | 1 of 1 |");
    }

    @Test
    void aPageCountsUntilTheEndOfTheTrial() {
        assertThat(report(
                        outage().message(85, PAGE),
                        harmless().message(85, PAGE),
                        harmless().message(99, PAGE)))
                .contains("| Outages that paged | 1 of 1 |", "other faults | 1 of 2 |");
    }

    @Test
    void aRoutineJobPagesOnlyIfAnAlertFired() {
        assertThat(report(job().pending(FAILING, "m0", 5), job().fired(NO_LEADER, "m0", 5)))
                .contains("routine jobs | 0 of 2 | 1 of 2 |", "Failing pending on m0");
    }

    @Test
    void namingCountsOnlyAFaultyMemberOfAFaultThatSparedOthers() {
        Sketch ofAll = outage().message(9, PAGE + ": m0 has stopped").fired(NO_LEADER, "m0", 5);
        ofAll.faulty = MEMBERS;

        assertThat(report(
                        ofAll,
                        outage().message(9, PAGE + ": m0's disk stalls").fired(NO_LEADER, "m2", 5),
                        outage().message(9, PAGE + ": m1 has stopped").pending(FAILING, "m0", 5),
                        outage().message(9, PAGE)))
                .contains("| Pages that named a faulty member | 1 of 3 | 0 of 1 |");
    }

    @Test
    void aTrialSurvivesBeingStored() throws IOException {
        ComparedTrial trial =
                outage().message(18, PAGE).pending(FAILING, "m1", 10).trial();
        ObjectMapper json = new ObjectMapper();

        assertThat(json.readValue(json.writeValueAsString(trial), ComparedTrial.class))
                .isEqualTo(trial);
    }

    private static String report(Sketch... trials) {
        return new ComparisonReport(Stream.of(trials).map(Sketch::trial).toList()).markdown();
    }

    private static Sketch outage() {
        return new Sketch(80, MEMBERS);
    }

    private static Sketch harmless() {
        return new Sketch(0, List.of());
    }

    private static Sketch job() {
        Sketch job = harmless();
        job.routine = true;
        return job;
    }

    private static long at(int second) {
        return 1_000_000 + second * 1000L;
    }

    private static final class Sketch {

        final Map<String, List<Write>> writes = new TreeMap<>();
        final List<Message> messages = new ArrayList<>();
        final List<Message> pendingPages = new ArrayList<>();
        final List<Alert> alerts = new ArrayList<>();
        List<String> faulty = List.of("m0");
        boolean routine;

        /** Writes through the failing members fail for this long. A confirmation takes 10 ms. */
        Sketch(int seconds, List<String> failing) {
            for (String member : MEMBERS) {
                int failsUntil = failing.contains(member) ? seconds : 0;
                writes.put(
                        member,
                        IntStream.range(0, 95)
                                .mapToObj(second -> second < failsUntil
                                        ? new Write(at(second), false)
                                        : new Write(at(second) + 10, true))
                                .toList());
            }
        }

        Sketch message(int second, String header) {
            messages.add(new Message(at(second), header));
            return this;
        }

        Sketch fired(Rule rule, String instance, int activeFrom) {
            alerts.add(new Alert(rule, instance, at(activeFrom), true, false));
            return this;
        }

        Sketch pending(Rule rule, String instance, int activeFrom) {
            alerts.add(new Alert(rule, instance, at(activeFrom), false, true));
            return this;
        }

        ComparedTrial trial() {
            return new ComparedTrial(
                    "kv",
                    new Injected("fault", faulty),
                    routine,
                    at(0),
                    at(80),
                    at(95),
                    writes,
                    Map.of("OK", 1L),
                    messages,
                    pendingPages,
                    0,
                    List.of(NO_LEADER, FAILING, DOWN),
                    alerts);
        }
    }
}
