package io.quorumwatch.lab.score;

import static io.quorumwatch.lab.score.ClientView.SAMPLING_MILLIS;

import io.quorumwatch.lab.score.Truth.Sample;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What a trial's {@link Truth} proves about a period. Where a trial has no samples, processes and leaders follow from its faults, which
 * proves less.
 */
record Ground(Truth truth) {

    private static final Set<String> KILLS = Set.of("kill-follower", "kill-leader", "kill-majority", "kill-all");
    private static final Pattern KEEPS_PROCESSES = Pattern.compile(
            "^(idle|freeze-(follower|leader|majority)|bridge|lossy|throttled|one-way-.*|leader-transfer)$");
    private static final Pattern CUTS_ALL_LINKS = Pattern.compile("^isolate-(follower|leader|all)$");

    ClientView clients() {
        return ClientView.ofAny(truth.writes().values());
    }

    /** Whether no fault or restart had touched the member by then, and every write through it in the period succeeded. */
    boolean isUnharmed(String member, long from, long until) {
        return !isTouched(member, until) && serves(member, from, until);
    }

    boolean serves(String member, long from, long until) {
        return new ClientView(truth.writes().getOrDefault(member, List.of())).serves(from, until);
    }

    boolean isTouched(String member, long at) {
        return truth.faults().stream()
                        .anyMatch(fault -> fault.members().contains(member) && at >= truth.injectionOf(fault))
                || truth.restarts().stream().anyMatch(each -> each.member().equals(member) && each.stoppedAt() <= at);
    }

    /** Whether the member had no process throughout the period. */
    boolean isStopped(String member, long from, long until) {
        List<Sample> samples = samples(from, until);
        if (!samples.isEmpty()) {
            return samples.stream().noneMatch(sample -> sample.processes().containsKey(member));
        }
        return isUnder(KILLS::contains, member, from, until)
                || truth.restarts().stream()
                        .anyMatch(each ->
                                each.member().equals(member) && each.stoppedAt() <= from && until <= each.startedAt());
    }

    /** Whether the member was stopped or frozen throughout the period. */
    boolean isAbsent(String member, long from, long until) {
        return isStopped(member, from, until) || isUnder(kind -> kind.startsWith("freeze-"), member, from, until);
    }

    /** Whether the member's fault, if any, was repaired before the period, and it served with one process throughout it. */
    boolean isRepaired(String member, long from, long until) {
        return truth.faults().stream()
                        .filter(fault -> fault.members().contains(member))
                        .allMatch(fault -> truth.repairOf(fault) <= from)
                && keepsProcess(member, from, until)
                && serves(member, from, until);
    }

    /** Whether the member had the same process throughout the period. */
    boolean keepsProcess(String member, long from, long until) {
        List<Sample> samples = samples(from, until);
        if (!samples.isEmpty()) {
            return samples.stream()
                    .allMatch(sample -> sample.processes().containsKey(member)
                            && Objects.equals(
                                    sample.processes().get(member),
                                    samples.get(0).processes().get(member)));
        }
        return truth.restarts().stream().noneMatch(each -> each.member().equals(member))
                && truth.faults().stream()
                        .allMatch(fault -> !fault.members().contains(member)
                                || KEEPS_PROCESSES.matcher(fault.kind()).matches());
    }

    /** Whether the member cannot have led at any time of the period. */
    boolean neverLeads(String member, long from, long until) {
        List<String> leaders = samples(from, until).stream()
                .map(Sample::leader)
                .filter(Objects::nonNull)
                .toList();
        // A leader that is cut off may keep its claim, and the lab then samples only one of two.
        boolean rivalled = leaders.stream().anyMatch(leader -> isTouched(leader, until));
        return isStopped(member, from, until) || (!leaders.isEmpty() && !rivalled && !leaders.contains(member));
    }

    /** Whether all links of the member to its peers were cut throughout the period. */
    boolean isIsolated(String member, long from, long until) {
        return isUnder(CUTS_ALL_LINKS.asMatchPredicate(), member, from, until);
    }

    /** How long no member confirmed writes, between the two times. */
    long downMillis(long from, long until) {
        return clients().outages().stream()
                .mapToLong(outage -> Math.min(until, outage.until()) - Math.max(from, outage.from()))
                .filter(millis -> millis > 0)
                .sum();
    }

    private boolean isUnder(Predicate<String> kinds, String member, long from, long until) {
        return truth.faults().stream()
                .filter(fault -> kinds.test(fault.kind()) && fault.members().contains(member))
                .anyMatch(fault -> from >= truth.injectionOf(fault) + SAMPLING_MILLIS
                        && until
                                <= (truth.followsPair()
                                        ? truth.repairOf(fault) - SAMPLING_MILLIS
                                        : truth.diagnosisUntil()));
    }

    private List<Sample> samples(long from, long until) {
        return truth.samples().stream()
                .filter(sample -> sample.at() >= from && sample.at() <= until)
                .toList();
    }
}
