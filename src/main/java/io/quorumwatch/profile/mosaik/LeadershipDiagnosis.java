package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A committee with no leader, or with several, although all its servers are running and bonded. */
public final class LeadershipDiagnosis implements Diagnosis {

    private static final Duration RIVAL_LINE_AGE = Duration.ofSeconds(30);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<String> firing =
                file.verdicts().firing(now).stream().map(Verdict::condition).toList();
        List<String> leaders = file.leaders();
        int peers = file.plan().terms().committeeSize() - 1;
        Fact connected = Fact.of(
                CommitteeFacts.isConnected(file)
                        && file.committee().stream().allMatch(server -> server.signal(Signal.BONDS) >= peers),
                () -> "every server reports all its bonds",
                () -> "not every server reports all its bonds");
        Fact leaderless = Fact.of(
                leaders.isEmpty()
                        && (firing.contains(Condition.LEADER_ABSENT.key())
                                || firing.contains(Condition.ELECTION_FRUITLESS.key())),
                () -> "no server reports itself as leader",
                () -> "no election is overdue");

        Optional<LogEvent> rival = CommitteeFacts.loggedAfter(file, EventKind.RIVAL_LEADER, now.minus(RIVAL_LINE_AGE));
        boolean several = leaders.size() > 1
                && (firing.contains(Condition.LEADER_MULTIPLE.key())
                        || firing.contains(Condition.HISTORY_DIVERGING.key()));
        List<Fact> split = new ArrayList<>();
        split.add(Fact.of(
                several || (rival.isPresent() && firing.contains("rival-leader")),
                () -> several
                        ? Fact.list(leaders) + " each report themselves as leader"
                        : "a rival leader has outlasted the election timeout",
                () -> "no rival leader persists"));
        rival.map(CommitteeFacts::quote).ifPresent(split::add);
        split.add(connected);
        Instant splitAtStart = file.beginning().splitAt();
        if (splitAtStart != null && splitAtStart.isAfter(now.minus(RIVAL_LINE_AGE))) {
            split.add(new Fact(Truth.FALSE, () -> "the committee has been split since it started"));
        }
        // A leader that is stuck only fails to notice its successor.
        boolean allAdvance = file.committee().stream().allMatch(server -> server.stuckSince() == null);
        return List.of(
                hypothesis(file, "election-unsettled", List.of(leaderless, connected)),
                hypothesis(file, "split-brain", split).provenIf(allAdvance));
    }

    /** Without supporting facts, so that a more specific cause of the same symptoms ranks first. */
    private static Hypothesis hypothesis(CaseFile file, String cause, List<Fact> required) {
        return Hypothesis.likely(cause, null, required, () -> WrongClocks.step(cause, file));
    }
}
