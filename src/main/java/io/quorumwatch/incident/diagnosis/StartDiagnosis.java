package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** A cluster whose members did not come together when they started. */
final class StartDiagnosis implements Diagnosis {

    /** A split that is so long ago no longer explains what is wrong now. */
    private static final Duration SPLIT_MATTERS = Duration.ofMinutes(10);

    /** As long as the step says to wait. */
    private static final Duration MENDS_WITHIN = Duration.ofMinutes(1);

    /** What a cluster that started split still shows under one leader. */
    private static final List<Condition> UNSETTLED = List.of(
            Condition.ROUND_STALL,
            Condition.COMMIT_FROZEN,
            Condition.HISTORY_REWRITTEN,
            Condition.PARTITION,
            Condition.BOND_MISSING);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        // Leaders with one id never come together, whichever of them restarts.
        return file.leaders().stream().anyMatch(file.state()::leadsUnderSharedId)
                ? List.of()
                : List.of(splitAtStart(file, now));
    }

    private static Hypothesis splitAtStart(CaseFile file, Instant now) {
        Instant split = file.beginning().splitAt();
        boolean matters = split != null && !split.isBefore(now.minus(SPLIT_MATTERS));
        List<String> leaders = file.leaders();
        boolean apart = file.beginning().stillApart(now) && !isTogether(file);
        // Until somebody leads there is nothing to be split.
        boolean electing = split == null && leaders.isEmpty();
        Truth truth = matters || (apart && !electing)
                ? Truth.TRUE
                : apart || !file.beginning().isOver() ? Truth.UNKNOWN : Truth.FALSE;
        Fact started = Fact.of(
                truth,
                () -> matters
                        ? "several members claimed to be " + file.term("leader") + " during startup, last at "
                                + time(split)
                        : "the members have not all connected since they started",
                () -> "the " + file.term("cluster") + " settled on one " + file.term("leader") + " after startup",
                () -> "how the " + file.term("cluster") + " started (monitoring began later)");
        List<String> unsettled =
                UNSETTLED.stream().filter(file::stands).map(Condition::key).toList();
        Instant rival = file.last(EventKind.RIVAL_LEADER);
        Fact wrong = Fact.of(
                leaders.size() > 1 || (truth == Truth.TRUE && !unsettled.isEmpty()),
                () -> leaders.size() > 1
                        ? "several members claim to be " + file.term("leader") + ": " + Fact.list(leaders)
                        : "since then: " + Fact.list(unsettled),
                () -> "there is one " + file.term("leader") + " and the " + file.term("cluster") + " makes progress");
        Instant worked = file.beginning().workedAt();
        Fact works = Fact.of(
                worked != null && split == null,
                () -> "a majority had committed entries under one " + file.term("leader") + " by " + time(worked),
                () -> worked == null
                        ? "a majority has committed nothing under one leader since"
                        : "a majority has committed entries under one leader by " + time(worked));
        Fact met = Fact.of(
                Truth.seen(file.anyLogFollowed(), rival != null),
                () -> "rival leaders met at " + time(rival),
                () -> "no log shows rival leaders",
                () -> "whether rival leaders have met (no log is read)");
        return new Hypothesis(
                        Cause.SPLIT_AT_START,
                        null,
                        List.of(started, wrong),
                        List.of(
                                met,
                                Fact.of(
                                        leaders.size() > 1 && file.beginning().severalLeadSince() != null,
                                        () -> "there have been several leaders since "
                                                + time(file.beginning().severalLeadSince()),
                                        () -> "there is at most one " + file.term("leader") + " now")),
                        List.of(works),
                        () -> leaders.size() > 1
                                ? restartWeaker(file)
                                : Step.of(isStuck(file, split, now) ? "split-at-start.stuck" : Cause.SPLIT_AT_START),
                        new Hypothesis.Reach(
                                file.beginning().firstThereAt(),
                                null,
                                worked,
                                leaders.size() <= 1 && !isStuck(file, split, now)))
                .provenIf(matters);
    }

    /** Whether it has had its time to mend under one leader, and still does no work. */
    private static boolean isStuck(CaseFile file, @Nullable Instant split, Instant now) {
        return split != null
                && !now.isBefore(split.plus(MENDS_WITHIN))
                && (file.stands(Condition.ROUND_STALL) || file.stands(Condition.COMMIT_FROZEN));
    }

    /** Which of those that lead is to give way, as far as the figures tell. */
    private static Step restartWeaker(CaseFile file) {
        List<MemberCase> leaders = file.committee().stream()
                .filter(member -> file.leaders().contains(member.name()))
                .toList();
        MemberCase lonelier = least(leaders, member -> member.links().count());
        if (lonelier != null) {
            return restart(
                    List.of(lonelier.name()),
                    lonelier.name() + ", the " + file.term("leader") + " with fewer " + file.term("links"));
        }
        // Who has committed nothing since it began has no such figure.
        MemberCase behind = least(leaders, member -> {
            double index = member.signal(Signal.COMMIT_INDEX);
            return Double.isNaN(index) ? 0 : index;
        });
        return behind != null
                ? restart(List.of(behind.name()), behind.name() + ", the leader that has committed less")
                : restart(file.leaders(), "one of the leaders " + Fact.list(file.leaders()));
    }

    private static Step restart(List<String> rivals, String description) {
        return Step.of("split-at-start.rivals").with("rival", rivals).with("leader", description);
    }

    /** The only one that has the least; null when several do, or somebody's figure is not known. */
    private static @Nullable MemberCase least(List<MemberCase> members, ToDoubleFunction<MemberCase> figure) {
        List<MemberCase> sorted =
                members.stream().sorted(Comparator.comparingDouble(figure)).toList();
        boolean known = members.stream().noneMatch(member -> Double.isNaN(figure.applyAsDouble(member)));
        return known && figure.applyAsDouble(sorted.get(0)) < figure.applyAsDouble(sorted.get(1))
                ? sorted.get(0)
                : null;
    }

    /** Whether those that are there have one leader and miss no bond; whoever is alone is not apart from anybody. */
    private static boolean isTogether(CaseFile file) {
        return file.joined() < 2
                || (file.leaders().size() == 1
                        && file.beginning().splitAt() == null
                        && !file.stands(Condition.BOND_MISSING)
                        && !file.stands(Condition.PARTITION));
    }
}
