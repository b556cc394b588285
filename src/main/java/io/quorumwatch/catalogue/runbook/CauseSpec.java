package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.catalogue.CatalogueEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A possible cause of an incident.
 *
 * @param key its name in the API, alerts and the runbook
 * @param summary what is true when it is the cause
 * @param when conditions that show it; empty if only a Java diagnosis finds it
 * @param explains conditions that it can produce, including {@code when}
 * @param likelihood how well a firing {@code when} condition supports it
 * @param clusterWide whether it explains the conditions of every member. One with {@code when} then has no subject
 * @param dataAtRisk whether its conditions rank first among equally severe ones and ignore maintenance windows
 * @param replaces the cause that it stands in for on members of {@code role}
 * @param logEvents log events whose latest line is listed as evidence
 * @param provenBy the {@code when} conditions that prove it once they fire; null for the default, see {@link #isProvenBy}
 * @param proof with what a Java diagnosis proves it, for the manual; null if none does
 */
public record CauseSpec(
        String key,
        String summary,
        Set<String> when,
        Set<String> explains,
        Likelihood likelihood,
        boolean clusterWide,
        boolean dataAtRisk,
        @Nullable String replaces,
        @Nullable String role,
        List<String> logEvents,
        @Nullable Set<String> provenBy,
        @Nullable String proof) {

    public CauseSpec {
        logEvents = List.copyOf(logEvents);
        when = Set.copyOf(when);
        explains = Set.copyOf(explains);
    }

    /** By default, each {@code when} condition proves a very likely cause, and none proves a likely one. */
    public boolean isProvenBy(String condition) {
        return when.contains(condition)
                && (provenBy == null ? likelihood == Likelihood.VERY_LIKELY : provenBy.contains(condition));
    }

    /** A cause with default settings that explains nothing yet. */
    static CauseSpec named(String key, String summary) {
        return new CauseSpec(
                key,
                summary,
                Set.of(),
                Set.of(),
                Likelihood.VERY_LIKELY,
                false,
                false,
                null,
                null,
                List.of(),
                null,
                null);
    }

    /** The cause of a rule that explains other conditions, merged with the one that is declared under its key. */
    static CauseSpec ofRule(CatalogueEntry rule, @Nullable CauseSpec declared) {
        String key = rule.spec().key();
        CauseSpec base = declared == null ? named(key, rule.summary()) : declared;
        Set<String> when = new HashSet<>(base.when);
        when.add(key);
        Set<String> explains = new HashSet<>(base.explains);
        explains.add(key);
        explains.addAll(rule.explains());
        return new CauseSpec(
                key,
                base.summary,
                when,
                explains,
                base.likelihood,
                base.clusterWide,
                base.dataAtRisk,
                base.replaces,
                base.role,
                base.logEvents,
                base.provenBy,
                base.proof);
    }
}
