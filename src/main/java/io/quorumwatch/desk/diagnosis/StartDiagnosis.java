package io.quorumwatch.desk.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** How the committee began: split, or without its relay. */
final class StartDiagnosis implements Diagnosis {

    /** A split that is so long ago no longer explains what is wrong now. */
    private static final Duration SPLIT_MATTERS = Duration.ofMinutes(10);

    /** As long as the step says to wait. */
    private static final Duration MENDS_WITHIN = Duration.ofMinutes(1);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>(List.of(splitAtStart(file, now)));
        if (file.findsPeersByGossip()) {
            hypotheses.add(relay(file, now));
        }
        return hypotheses;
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
                        ? "several members led before the committee had settled, last at " + time(split)
                        : "the members have not come together since they began",
                () -> "the committee settled under one leader after its start",
                () -> "how the committee started (the watch began later)");
        List<String> unsettled = Symptoms.UNSETTLED.stream()
                .filter(file::stands)
                .map(Condition::key)
                .toList();
        Instant rival = file.last(EventKind.RIVAL_LEADER);
        Fact wrong = Fact.of(
                leaders.size() > 1 || (truth == Truth.TRUE && !unsettled.isEmpty()),
                () -> leaders.size() > 1
                        ? "several members lead: " + Fact.list(leaders)
                        : "since then: " + Fact.list(unsettled),
                () -> "one member leads and rounds go on");
        Instant worked = file.beginning().workedAt();
        Fact works = Fact.of(
                worked != null && split == null,
                () -> "one member leads, and a majority has committed entries under it by " + time(worked),
                () -> worked == null
                        ? "a majority has committed nothing under one leader since"
                        : "a majority has committed entries under one leader by " + time(worked));
        Fact met = Fact.of(
                Truth.seen(file.anyLogFollowed(), rival != null),
                () -> "rival leaders met at " + time(rival),
                () -> "no log tells of rival leaders",
                () -> "whether rival leaders have met (no log is read)");
        return new Hypothesis(
                Cause.SPLIT_AT_START,
                null,
                List.of(started, wrong),
                List.of(
                        met,
                        Fact.of(
                                leaders.size() > 1 && file.beginning().severalLeadSince() != null,
                                () -> "they have led side by side since "
                                        + time(file.beginning().severalLeadSince()),
                                () -> "they do not lead side by side any more")),
                List.of(works),
                () -> leaders.size() > 1 ? Remedies.rivals(weaker(file)) : Remedies.apart(isStuck(file, split, now)),
                new Hypothesis.Reach(
                        file.beginning().firstThereAt(), null, worked, leaders.size() <= 1 && !anyFires(file)));
    }

    /** Whether it has had its time to mend under one leader, and still does no work. */
    private static boolean isStuck(CaseFile file, @Nullable Instant split, Instant now) {
        return split != null
                && !now.isBefore(split.plus(MENDS_WITHIN))
                && (file.stands(Condition.ROUND_STALL) || file.stands(Condition.COMMIT_FROZEN));
    }

    /** Which of those that lead is to give way, as far as the figures tell. */
    private static String weaker(CaseFile file) {
        List<MemberCase> leaders = file.committee().stream()
                .filter(member -> member.signal(Signal.LEADS) == 1)
                .toList();
        MemberCase lonelier = least(leaders, member -> member.signal(Signal.BONDS));
        if (lonelier != null) {
            return lonelier.name() + ", the leader with fewer bonds";
        }
        // Who has committed nothing since it began has no such figure.
        MemberCase behind = least(leaders, member -> {
            double index = member.signal(Signal.COMMIT_INDEX);
            return Double.isNaN(index) ? 0 : index;
        });
        return behind != null
                ? behind.name() + ", the leader that has committed less"
                : "one of the leaders " + Fact.list(file.leaders());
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

    /** Whether anything that a committee shows that began apart has fired since it began. */
    private static boolean anyFires(CaseFile file) {
        Instant there = file.beginning().firstThereAt();
        return Symptoms.UNSETTLED.stream()
                .flatMap(condition -> file.verdicts().of(condition).stream())
                .anyMatch(verdict ->
                        verdict.firing() && (there == null || !verdict.since().isBefore(there)));
    }

    private static Hypothesis relay(CaseFile file, Instant now) {
        List<String> outside = file.committee().stream()
                .filter(member -> member.outsideFor(ProcessFacts.JOINS_WITHIN, now))
                .map(MemberCase::name)
                .toList();
        Instant bootstrap = file.last(EventKind.BOOTSTRAP_FAILED);
        boolean most = outside.size() >= file.plan().terms().majority();
        Fact empty = Fact.of(
                most ? Truth.TRUE : outside.isEmpty() ? Truth.FALSE : Truth.UNKNOWN,
                () -> Fact.list(outside) + " answer without their group and do not join",
                () -> "members have joined their group",
                () -> "why only " + Fact.list(outside) + " has not joined");
        boolean elsewhere =
                file.committee().stream().anyMatch(member -> outside.contains(member.name()) && member.group() != null);
        Fact inNone = Fact.of(
                !elsewhere,
                () -> "their pages show no other group either",
                () -> "their pages show another group than the one that is looked for");
        Fact said = Fact.of(
                Truth.seen(file.anyLogFollowed(), bootstrap != null),
                () -> "the routing table could not be bootstrapped at " + time(bootstrap),
                () -> "no log says that bootstrapping failed",
                () -> "whether bootstrapping failed (no log is read)");
        return new Hypothesis(
                Cause.RELAY_UNREACHABLE,
                null,
                most ? List.of(empty, inNone) : List.of(empty, inNone, said),
                List.of(said),
                List.of(),
                Remedies::relay);
    }
}
