package io.quorumwatch.web;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.Declarations.WrongDataScope;
import io.quorumwatch.health.ClusterSnapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the members that their readiness route takes out because of wrong data. Nothing else may depend on this. Pure. */
final class WrongData {

    /** The body of such a member's route. */
    static final Map<String, Object> READINESS = Map.of("state", "not-serving", "reason", "wrong-data");

    private WrongData() {}

    static Set<String> members(ClusterSnapshot cluster, Instant now) {
        Map<String, WrongDataScope> conditions =
                Declarations.of(cluster.state().plan().catalogue()).wrongData();
        if (conditions.isEmpty()) {
            return Set.of();
        }
        return members(
                conditions,
                cluster.verdicts(),
                cluster.members().keySet(),
                cluster.leaders(),
                member -> cluster.state().readiness(member, now).ready());
    }

    /** A fault that no ready member is free of removes nobody, because clients have nowhere else to go. */
    static Set<String> members(
            Map<String, WrongDataScope> conditions,
            List<Verdict> verdicts,
            Collection<String> members,
            List<String> leaders,
            Predicate<String> ready) {
        Set<String> faulty = subjects(verdicts, conditions::containsKey);
        if (members.stream().noneMatch(member -> !faulty.contains(member) && ready.test(member))) {
            return Set.of();
        }
        Set<String> removed = new TreeSet<>();
        conditions.forEach((condition, scope) -> {
            Set<String> subjects = subjects(verdicts, condition::equals);
            if (scope == WrongDataScope.ANY || 2 * subjects.size() < members.size()) {
                removed.addAll(subjects);
            }
        });
        // Writes need the leader, whatever its own data.
        leaders.forEach(removed::remove);
        return removed;
    }

    private static Set<String> subjects(List<Verdict> verdicts, Predicate<String> conditions) {
        return verdicts.stream()
                .filter(verdict -> verdict.firing() && !verdict.recovering() && conditions.test(verdict.condition()))
                .flatMap(verdict -> Stream.ofNullable(verdict.subject()))
                .collect(Collectors.toSet());
    }
}
