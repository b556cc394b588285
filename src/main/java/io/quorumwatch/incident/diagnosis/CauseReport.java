package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the candidates of one review into ranked causes, each with a next step that fits the present. */
final class CauseReport {

    private final CaseFile file;
    private final CauseHistory history;
    private final Instant now;
    private final StepRenderer renderer;
    private final Map<String, List<List<String>>> restarts = new HashMap<>();

    /** Candidates with the same key are reported as one cause with several subjects. */
    private record GroupKey(String cause, Likelihood likelihood, boolean recovered, boolean voter) {}

    CauseReport(CaseFile file, CauseHistory history, Instant now) {
        this.file = file;
        this.history = history;
        this.now = now;
        renderer = new StepRenderer(file, now);
    }

    List<RankedCause> open(List<Candidate> ranking, Map<Topic, Candidate> leading, List<Verdict> firing) {
        return report(ranking, group -> {
            boolean recovered = group.get(0).status() == Status.RECOVERED;
            String step = recovered ? afterRecovery(group, ranking, firing) : steps(group);
            Set<String> text = new LinkedHashSet<>(List.of(step));
            for (Verdict verdict : firing) {
                if (!recovered && group.contains(leading.get(verdict.topic()))) {
                    text.add(renderer.optional(Step.about(verdict.condition() + Runbook.NOTE, verdict)));
                }
            }
            text.remove("");
            List<List<String>> recommended = renderer.takeRestarts();
            String next = (recommended.isEmpty() ? "" : restartWarning(group.get(0))) + String.join(" ", text);
            restarts.computeIfAbsent(next, key -> new ArrayList<>()).addAll(recommended);
            return next;
        });
    }

    private String restartWarning(Candidate candidate) {
        String warning = renderer.optional(
                new Step(Runbook.RESTART_WARNING, candidate.step().member(), Map.of()));
        // The warning itself recommends nothing.
        List<List<String>> unused = renderer.takeRestarts();
        return warning.isEmpty() ? "" : warning + " ";
    }

    /** The restarts that each next step of {@link #open} recommends. */
    Map<String, List<List<String>>> restarts() {
        return restarts;
    }

    List<RankedCause> resolved(List<Candidate> ranking) {
        return report(ranking, group -> ("The incident is resolved. " + followUp(group.get(0))).strip());
    }

    /** Causes from the journal. A step that may be destructive is withheld, because its precondition has not been observed again. */
    List<RankedCause> restored(List<RankedCause> causes) {
        if (causes.stream().noneMatch(cause -> renderer.mayBeDestructive(cause.next()))) {
            return causes;
        }
        String step = renderer.render(Step.of("unknown.restored"));
        return causes.stream()
                .map(cause -> new RankedCause(
                        cause.cause(),
                        cause.likelihood(),
                        cause.subjects(),
                        cause.supporting(),
                        cause.against(),
                        cause.unknown(),
                        step,
                        cause.explains(),
                        cause.recovered()))
                .toList();
    }

    /** The templates of all steps in this report. */
    Set<String> templates() {
        return renderer.templates();
    }

    private List<RankedCause> report(List<Candidate> ranking, Function<List<Candidate>, String> next) {
        Map<GroupKey, List<Candidate>> groups = ranking.stream()
                .collect(Collectors.groupingBy(this::groupKey, LinkedHashMap::new, Collectors.toList()));
        List<RankedCause> causes = new ArrayList<>();
        groups.forEach((key, group) -> {
            Evidence evidence = group.stream()
                    .map(Candidate::evidence)
                    .reduce(Evidence::plus)
                    .orElseThrow();
            causes.add(new RankedCause(
                    key.cause(),
                    key.likelihood(),
                    group.stream()
                            .flatMap(CauseReport::subjects)
                            .distinct()
                            .sorted()
                            .toList(),
                    evidence.supporting(),
                    evidence.against(),
                    evidence.unknown(),
                    next.apply(group),
                    group.stream().flatMap(this::conditions).distinct().sorted().toList(),
                    key.recovered()));
        });
        return causes;
    }

    private GroupKey groupKey(Candidate candidate) {
        MemberCase member = file.member(candidate.id().subject());
        return new GroupKey(
                candidate.id().cause(),
                candidate.likelihood(),
                candidate.status() == Status.RECOVERED,
                member == null || member.inCommittee());
    }

    private static Stream<String> subjects(Candidate candidate) {
        return candidate.is(Cause.UNKNOWN)
                ? candidate.explained().stream().flatMap(verdict -> UnknownCause.lateMembers(verdict).stream())
                : Stream.ofNullable(
                        CauseId.isClusterWide(candidate.id().cause())
                                ? candidate.step().member()
                                : candidate.id().subject());
    }

    /** The firing conditions that it explains, and those that it explained and that have cleared. */
    private Stream<String> conditions(Candidate candidate) {
        EstablishedCause known = history.get(candidate.id());
        Set<String> conditions = new HashSet<>();
        if (known != null) {
            known.topics().forEach(topic -> conditions.add(topic.condition()));
        }
        file.verdicts().firing(now).forEach(verdict -> conditions.remove(verdict.condition()));
        candidate.explained().forEach(verdict -> conditions.add(verdict.condition()));
        return conditions.stream();
    }

    /** Each remedy once, for its first subject. A destructive step is never extended to other members. */
    private String steps(List<Candidate> group) {
        Map<Remedy, List<Candidate>> byRemedy = group.stream()
                .collect(Collectors.groupingBy(
                        candidate -> renderer.select(candidate.step()), LinkedHashMap::new, Collectors.toList()));
        List<String> steps = new ArrayList<>();
        byRemedy.forEach((remedy, alike) -> {
            String first = renderer.render(alike.get(0).step());
            List<String> others = alike.stream()
                    .skip(1)
                    .filter(other -> !remedy.destructive()
                            && !renderer.render(other.step()).equals(first))
                    .flatMap(CauseReport::subjects)
                    .toList();
            steps.add(
                    others.isEmpty()
                            ? first
                            : first + (first.endsWith(".") ? "" : ".") + " The same applies to " + Fact.list(others)
                                    + ".");
        });
        return String.join(" ", steps);
    }

    /** Waiting is advised only while no other cause is active and the remaining conditions can be expected to clear. */
    private String afterRecovery(List<Candidate> group, List<Candidate> ranking, List<Verdict> firing) {
        Instant ended = group.stream()
                .map(this::recoveredAt)
                .max(Comparator.naturalOrder())
                .orElse(now);
        String progress = "This fault ended at " + Fact.time(ended) + ". ";
        for (Candidate other : ranking) {
            if (history.needsAction(other, now)) {
                return progress + "Still active: " + other.id().cause() + ". " + renderer.render(other.step());
            }
        }
        List<Verdict> remaining = firing.stream()
                .filter(verdict -> !verdict.recovering() || needsReview(verdict))
                .filter(verdict -> ranking.stream().noneMatch(cause -> shouldClear(verdict, cause)))
                .toList();
        if (!remaining.isEmpty()) {
            return progress + "Still firing: "
                    + Fact.list(remaining.stream()
                            .map(Verdict::condition)
                            .distinct()
                            .toList()) + ". " + renderer.render(UnknownCause.step(file, remaining));
        }
        return (progress + renderer.render(Step.of("unknown.recovering")) + " " + followUp(group.get(0))).strip();
    }

    /** A critical symptom needs a review even after it has ended, unless it is the very fault that was repaired. */
    private boolean needsReview(Verdict verdict) {
        return verdict.severity() == Severity.CRITICAL
                && file.runbook().causes().stream()
                        .noneMatch(cause -> cause.when().contains(verdict.condition()));
    }

    private boolean shouldClear(Verdict verdict, Candidate cause) {
        Instant ended = recoveredAt(cause);
        return cause.status() == Status.RECOVERED
                && cause.explains(verdict.topic())
                && verdict.severity() != Severity.CRITICAL
                && !file.runbook().isSelfExplanatory(verdict.condition())
                && !verdict.since().isAfter(ended)
                && now.isBefore(ended.plus(MissingEdges.BONDS_AGAIN));
    }

    private Instant recoveredAt(Candidate candidate) {
        EstablishedCause known = history.get(candidate.id());
        return known == null ? now : Objects.requireNonNullElse(known.recoveredAt(), now);
    }

    private String followUp(Candidate candidate) {
        String member = candidate.step().member();
        if (member != null && !file.plan().knows(member)) {
            // The step would name the leader in place of a member that is no longer configured.
            return "";
        }
        return renderer.optional(new Step(
                candidate.id().cause() + Runbook.RECOVERED,
                candidate.step().member(),
                candidate.step().details()));
    }
}
