package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Our own sight: whether it is we who are cut off, and not the members. */
final class SightDiagnosis implements Diagnosis {

    /** Looks of one tick, and of the next, are given up within this time. */
    private static final Duration AT_ONCE = Duration.ofSeconds(5);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<MemberCase> unasked = file.members().stream()
                .filter(member -> member.look().failure() == ScrapeFailure.ACCESS)
                .toList();
        if (!unasked.isEmpty()) {
            return List.of(lockedOut(unasked));
        }
        // The first look after a short gap finds all others old.
        boolean blind = file.verdicts().of(Condition.WATCHER_BLIND).stream().anyMatch(Verdict::firing);
        List<Fact> neglected = blind ? neglected(file, now) : List.of();
        return List.of(2 * neglected.size() > file.members().size() ? overloaded(neglected) : cutOff(file, now));
    }

    /** Whom we have not looked at for too long. Looks end by a deadline of ours, whatever the members do. */
    private static List<Fact> neglected(CaseFile file, Instant now) {
        Instant oldest = now.minus(file.plan().cluster().readingsLast());
        List<Fact> neglected = new ArrayList<>();
        for (MemberCase member : file.members()) {
            Instant asked = member.look().askedAt();
            if (asked != null && asked.isBefore(oldest)) {
                neglected.add(Fact.observed(
                        () -> "the agent has not scraped " + member.name() + " since " + Fact.time(asked)));
            }
        }
        return neglected;
    }

    private static Hypothesis overloaded(List<Fact> neglected) {
        return Hypothesis.proven(Cause.WATCHER_CUT_OFF, null, neglected, () -> Step.of("watcher-cut-off.overloaded"));
    }

    /** Files of ours are missing: the members were not asked. */
    private static Hypothesis lockedOut(List<MemberCase> unasked) {
        MemberCase first = unasked.get(0);
        List<Fact> required = unasked.stream()
                .map(member -> Fact.observed(() -> "the agent could not scrape " + member.name() + ": "
                        + member.look().failureText()))
                .toList();
        return Hypothesis.proven(
                Cause.WATCHER_CUT_OFF,
                null,
                required,
                () -> Step.of("watcher-cut-off.credentials", first)
                        .with("error", String.valueOf(first.look().failureText())));
    }

    private static Hypothesis cutOff(CaseFile file, Instant now) {
        List<MemberCase> unseen = file.members().stream()
                .filter(member -> member.looked()
                        && !member.answers()
                        && !member.gone()
                        && !member.look().isUnusable()
                        && !member.look().mayBeAStandIn())
                .toList();
        boolean paused = file.stands(Condition.WATCHER_PAUSED);
        Duration givenUp = LinkGraph.lossShowsWithin(file.plan());
        boolean tooEarly = unseen.stream()
                .map(member -> member.sameFailureSince())
                .filter(Objects::nonNull)
                .anyMatch(since -> now.isBefore(since.plus(givenUp)));
        // Of a few that do not answer it is likelier that they cannot, until their peers have had the time to miss
        // them.
        boolean tooFew = tooEarly && 2 * unseen.size() < file.members().size();
        boolean blind = file.stands(Condition.WATCHER_BLIND) && !unseen.isEmpty() && !tooFew;
        Fact blindness = Fact.of(
                blind || paused,
                () -> blind
                        ? "the agent cannot reach " + unseen.size() + " of "
                                + file.members().size() + " members"
                        : "the agent was paused",
                () -> "the agent reaches enough members");
        int answering = 0;
        int whole = 0;
        for (MemberCase member : file.committee()) {
            double bonds = member.links().count();
            answering += Double.isNaN(bonds) ? 0 : 1;
            whole += bonds >= file.size() - 1 - file.gone() ? 1 : 0;
        }
        boolean nobodyTells = answering == 0;
        // Who stood still and wakes is bonded again a moment before it answers us.
        List<MemberCase> voters =
                unseen.stream().filter(MemberCase::inCommittee).toList();
        boolean wakes = !voters.isEmpty()
                && voters.stream().allMatch(member -> member.history().outage().wasLost());
        Fact together = Fact.of(
                Truth.seen(answering > 0 && (whole < answering || wakes || !tooEarly), whole == answering && !wakes),
                () -> "the reachable members still have " + file.term("links") + " to the unreachable ones",
                () -> wakes
                        ? "the reachable members also lost the unreachable ones"
                        : "reachable members have also lost " + file.term("links"),
                () -> nobodyTells
                        ? "whether the members reach each other (none responds)"
                        : "whether the reachable members will keep their " + file.term("links")
                                + " to the unreachable ones");
        boolean allLog = nobodyTells && !voters.isEmpty() && voters.stream().allMatch(MemberCase::worksSilently);
        Fact logging = Fact.observed(() -> "the members are still writing to their logs");
        Fact gone = Fact.of(
                answering == 0 && file.members().stream().anyMatch(MemberCase::gone),
                () -> "a port refuses connections, so its host is reachable",
                () -> "no port refuses connections, or some members are reachable");
        Fact atOnce = Fact.of(
                unseen.size() > 1 && withinMoments(unseen),
                () -> "they all stopped responding within " + AT_ONCE.toSeconds() + " s",
                () -> unseen.size() > 1
                        ? "they did not stop responding at the same time"
                        : "no other member stopped responding at the same time");
        return new Hypothesis(
                        Cause.WATCHER_CUT_OFF,
                        null,
                        List.of(blindness, allLog ? logging : together),
                        List.of(atOnce),
                        List.of(gone, ProcessFacts.allWerePaused(file, now)),
                        () -> Step.of(Cause.WATCHER_CUT_OFF))
                .provenIf(answering > 0 && file.state().topology() == Topology.MESH);
    }

    /** Who failed in another way before did not stop answering just then. */
    private static boolean withinMoments(List<MemberCase> unseen) {
        List<Instant> times = unseen.stream()
                .flatMap(member -> Stream.of(member.failingSince(), member.sameFailureSince()))
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        return !times.isEmpty()
                && Duration.between(times.get(0), times.get(times.size() - 1)).compareTo(AT_ONCE) <= 0;
    }
}
