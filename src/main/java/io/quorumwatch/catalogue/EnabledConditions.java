package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.config.ClusterConfig;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the conditions that are evaluated for a cluster, and derives what follows from that choice. */
final class EnabledConditions {

    private EnabledConditions() {}

    static Set<ConditionSpec> of(ClusterConfig cluster, ClusterTerms terms, Thresholds thresholds) {
        boolean agent = cluster.name().equals(ClusterConfig.AGENT);
        Set<ConditionSpec> enabled = new LinkedHashSet<>();
        for (ConditionSpec condition : thresholds.conditions()) {
            if (isExpected(condition, cluster, terms)
                    && condition.aboutTheAgent() == agent
                    && condition != Condition.UNIVERSE_INCIDENT) {
                enabled.add(condition);
            }
        }
        return enabled;
    }

    /** Some conditions mean nothing without their parameter. */
    private static boolean isExpected(ConditionSpec condition, ClusterConfig cluster, ClusterTerms terms) {
        if (condition == Condition.ROUND_STALL || condition == Condition.ROUND_SLOW) {
            return terms.expectsRounds();
        }
        return condition != Condition.CLIENTS_MISSING
                || RoundParameters.of(cluster.parameters()).namesClients();
    }

    /** Registered watchers come and go without disturbing the rules, which keep no state for them. */
    static Set<ConditionSpec> withoutRegistered(Set<ConditionSpec> enabled, Catalogue catalogue) {
        Set<ConditionSpec> conditions = new HashSet<>(enabled);
        catalogue.registered().forEach(conditions::remove);
        return conditions;
    }

    static Set<Concern> concerns(Set<ConditionSpec> conditions) {
        Set<Concern> concerns = EnumSet.noneOf(Concern.class);
        conditions.stream()
                .filter(condition -> condition != Condition.CLUSTER_NOT_READY)
                .forEach(condition -> concerns.add(condition.concern()));
        return concerns;
    }

    /** A cluster that turns {@code leader-absent} or {@code quorum-lost} off has opted out of that outage, whatever its profile declares. */
    static ServiceNeeds serviceNeeds(Set<ConditionSpec> enabled, Catalogue catalogue) {
        Predicate<Condition> switched = condition -> catalogue.enables(condition) != enabled.contains(condition);
        Predicate<Condition> outage = condition ->
                enabled.contains(condition) && catalogue.availability(condition.key()) == Availability.NOT_READY;
        ServiceNeeds declared = catalogue.declaredService();
        if (declared == null || switched.test(Condition.LEADER_ABSENT) || switched.test(Condition.QUORUM_LOST)) {
            return ServiceNeeds.implied(outage.test(Condition.LEADER_ABSENT), outage.test(Condition.QUORUM_LOST));
        }
        return declared;
    }
}
