package io.quorumwatch.state.host;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host on which no member responds, after those of several clusters fell silent together while another host responds. It may be powered
 * off, frozen or cut off.
 *
 * @param name that of its {@link Host}
 * @param since when the first of these members fell silent
 * @param members those that fell silent together, sorted by cluster and name
 */
public record LostHost(String name, Instant since, List<Placement> members) {

    /** Clusters are scraped at different times, and a shutdown stops one service after the other. */
    public static final Duration TOGETHER = Duration.ofSeconds(30);

    /** A refused connection is missing here, because the host has sent that response. */
    private static final Set<IncidentFact.Kind> SILENCE =
            EnumSet.of(IncidentFact.Kind.SILENT, IncidentFact.Kind.NODE_NOT_READY, IncidentFact.Kind.NODE_DELETED);

    /**
     * Returns the lost hosts, sorted by name.
     *
     * @param incidents each cluster's open incident
     */
    public static List<LostHost> among(Hosts hosts, Function<String, @Nullable Incident> incidents) {
        Predicate<Placement> responds = member -> facts(member, incidents.apply(member.cluster()))
                .noneMatch(fact -> fact.kind().isAbsence() || fact.kind() == IncidentFact.Kind.SCRAPE_FAILING);
        // If no host responds, the agent may be the one that is cut off.
        if (hosts.all().stream().flatMap(host -> host.members().stream()).noneMatch(responds)) {
            return List.of();
        }
        return hosts.all().stream()
                .flatMap(host -> Stream.ofNullable(of(host, incidents)))
                .toList();
    }

    /** The clusters of its {@link #members}, sorted. */
    public List<String> clusters() {
        return members.stream().map(Placement::cluster).distinct().toList();
    }

    private static @Nullable LostHost of(Host host, Function<String, @Nullable Incident> incidents) {
        Map<Placement, Instant> silent = new LinkedHashMap<>();
        for (Placement member : host.members()) {
            Instant since = silentSince(member, incidents.apply(member.cluster()));
            if (since == null) {
                return null;
            }
            silent.put(member, since);
        }
        Instant last = silent.values().stream().max(Comparator.naturalOrder()).orElseThrow();
        silent.values().removeIf(since -> since.isBefore(last.minus(TOGETHER)));
        Instant first = silent.values().stream().min(Comparator.naturalOrder()).orElseThrow();
        LostHost lost = new LostHost(host.name(), first, List.copyOf(silent.keySet()));
        return lost.clusters().size() > 1 ? lost : null;
    }

    /** Returns null unless the member is silent. The fact of a Kubernetes node has no time, so the member's conditions date it. */
    private static @Nullable Instant silentSince(Placement member, @Nullable Incident incident) {
        if (incident == null) {
            return null;
        }
        Instant firstSymptom = incident.conditions().stream()
                .filter(each -> each.firing() && member.member().equals(each.subject()))
                .map(IncidentCondition::since)
                .min(Comparator.naturalOrder())
                .orElse(incident.openedAt());
        if (facts(member, incident).anyMatch(fact -> fact.kind() == IncidentFact.Kind.RUNNING)) {
            // Its peers reach it, so only the agent's path has failed.
            return null;
        }
        return facts(member, incident)
                .filter(fact -> SILENCE.contains(fact.kind()))
                .map(fact -> Objects.requireNonNullElse(fact.since(), firstSymptom))
                .findFirst()
                .orElse(null);
    }

    private static Stream<IncidentFact> facts(Placement member, @Nullable Incident incident) {
        return Stream.ofNullable(incident)
                .flatMap(each -> each.facts().stream())
                .filter(fact -> fact.members().contains(member.member()));
    }
}
