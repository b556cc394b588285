package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The members that were stopped as a second leader. A fence is a fact of the incident, so it is stored and shared with it. It ends only
 * when its member works under the cluster's one leader again, or with the incident once the member has been removed.
 */
record Fences(CaseFile file, Instant now) {

    /** Returns the facts with the present fences, which follow from the previous evaluation. */
    List<IncidentFact> addTo(List<IncidentFact> facts, Incident previous) {
        Stream<IncidentFact> fences = Stream.concat(
                        previous.facts().stream().filter(Fences::isFence),
                        Situation.of(previous).stream().flatMap(this::carriedOut))
                .distinct()
                .filter(fence -> fence.members().stream().noneMatch(this::hasRejoined));
        return Stream.concat(facts.stream().filter(fact -> !isFence(fact)), fences)
                .toList();
    }

    /** The fenced members that do not respond, each with the cause for which it was stopped. */
    Map<String, String> stopped(List<IncidentFact> facts) {
        Map<String, String> causes = new LinkedHashMap<>();
        for (IncidentFact fact : facts) {
            String cause = fact.detail();
            if (isFence(fact) && cause != null) {
                notResponding(fact.members()).forEach(member -> causes.put(member.name(), cause));
            }
        }
        return causes;
    }

    private static boolean isFence(IncidentFact fact) {
        return fact.kind() == IncidentFact.Kind.FENCED;
    }

    /** A member that sends an unusable response of its own has not been stopped. */
    private Stream<IncidentFact> carriedOut(Situation situation) {
        if (!situation.proven() || !file.runbook().keepsStopped(situation.cause())) {
            return Stream.empty();
        }
        return notResponding(situation.subjects())
                .filter(member -> !member.look().isUnusable() || member.look().mayBeAStandIn())
                .map(member -> new IncidentFact(
                        IncidentFact.Kind.FENCED, List.of(member.name()), List.of(), null, situation.cause()));
    }

    private Stream<MemberCase> notResponding(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(file.member(name)))
                .filter(member -> member.looked() && !member.answers());
    }

    private boolean hasRejoined(String name) {
        MemberCase member = file.member(name);
        return member != null
                && member.answers()
                && !member.isFenced()
                && !member.claim().isOutsideGroup()
                && !member.claim().lacksLeader()
                && file.state().soleLeader(now) != null
                && file.state().serving(name, now).serves();
    }
}
