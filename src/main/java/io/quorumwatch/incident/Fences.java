package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.DroppedVoters;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that were stopped as a second leader. A fence is a fact of the incident, so it is stored and shared with it. It ends only
 * when its member works under the cluster's one leader again, or with the incident once the member has been removed.
 *
 * <p>{@link DroppedVoters} are fenced too, until they are listed again, so that an agent which did not see the change knows of them.
 */
record Fences(CaseFile file, Instant now) {

    private static final String SHARED_ID = "shared-id";
    private static final String SERVED_WITHOUT_DATA = "served-without-data";

    /** Returns the facts with the present fences, which follow from the previous evaluation. */
    List<IncidentFact> addTo(List<IncidentFact> facts, Incident previous) {
        List<IncidentFact> earlier =
                previous.facts().stream().filter(Fences::isFence).toList();
        Map<List<String>, IncidentFact> fences = new LinkedHashMap<>();
        List<IncidentFact> candidates = Stream.of(
                        earlier.stream(),
                        Situation.of(previous).stream().flatMap(this::carriedOut),
                        ofRivals(previous),
                        ofEmptyMembers(previous),
                        earlier.stream().flatMap(this::ofRejectedSide),
                        ofDroppedVoters(previous))
                .flatMap(each -> each)
                .toList();
        Set<String> fenced =
                candidates.stream().flatMap(fence -> fence.members().stream()).collect(Collectors.toSet());
        candidates.stream()
                .filter(fence -> fence.members().stream().noneMatch(member -> hasEnded(fence, member, fenced)))
                .forEach(fence -> fences.putIfAbsent(fence.members(), fence));
        return Stream.concat(facts.stream().filter(fact -> !isFence(fact)), fences.values().stream())
                .toList();
    }

    /** The fenced members that do not respond, each with the cause for which it was stopped. While nobody leads, their rivals count too. */
    Map<String, String> stopped(List<IncidentFact> facts) {
        Map<String, String> causes = new LinkedHashMap<>();
        for (IncidentFact fact : facts) {
            String cause = fact.detail();
            if (isFence(fact) && cause != null) {
                notResponding(fact.members()).forEach(member -> causes.put(member.name(), cause));
                if (file.leaders().isEmpty()) {
                    notResponding(fact.peers()).forEach(rival -> causes.put(rival.name(), cause));
                }
            }
        }
        return causes;
    }

    private static boolean isFence(IncidentFact fact) {
        return fact.kind() == IncidentFact.Kind.FENCED;
    }

    private Stream<IncidentFact> carriedOut(Situation situation) {
        // The row of a fence only repeats it, and also names rivals that are held back for as long as nobody leads.
        return fences(situation) && !situation.row().equals("fenced")
                ? fence(situation.subjects(), List.of(), situation.cause())
                : Stream.empty();
    }

    private boolean fences(Situation situation) {
        return situation.proven() && file.runbook().keepsStopped(situation.cause());
    }

    /** Whichever of two committing leaders stops is fenced. That needs no verdict on which side is the cluster. */
    private Stream<IncidentFact> ofRivals(Incident previous) {
        boolean diverged = previous.conditions().stream()
                .anyMatch(each -> each.firing() && each.condition().equals(Condition.HISTORY_DIVERGING.key()));
        String cause =
                Situation.of(previous).stream().anyMatch(each -> each.cause().equals(SHARED_ID))
                        ? SHARED_ID
                        : Situation.of(previous).stream()
                                .filter(each -> fences(each) && each.subjects().isEmpty())
                                .map(Situation::cause)
                                .filter(each -> file.runbook().has(each, Behaviour.TWO_LEADERS))
                                .findFirst()
                                .orElse(diverged ? file.runbook().fenceWith(Behaviour.TWO_LEADERS) : null);
        if (cause == null) {
            return Stream.empty();
        }
        return previous.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.LEADING
                        && fact.members().size() > 1)
                .flatMap(leading -> fence(leading.members(), leading.members(), cause));
    }

    /** Members that served without the data could elect a leader again, which would overwrite the member that still has it. */
    private Stream<IncidentFact> ofEmptyMembers(Incident previous) {
        String cause = file.runbook().fenceWith(Behaviour.LEADS_WITHOUT_DATA);
        if (cause == null || previous.facts().stream().noneMatch(fact -> fact.kind() == IncidentFact.Kind.DATA_LOST)) {
            return Stream.empty();
        }
        List<String> empty = file.members().stream()
                .filter(member -> member.history().observed().signals().isTrue(SERVED_WITHOUT_DATA))
                .map(MemberCase::name)
                .toList();
        return fence(empty, List.of(), cause);
    }

    /** A fenced member that leads again while its rival is stopped is the side that the operator has chosen. */
    private Stream<IncidentFact> ofRejectedSide(IncidentFact fence) {
        String cause = Objects.requireNonNullElse(
                fence.detail(), file.runbook().keys(Behaviour.TWO_LEADERS).get(0));
        return file.leaders().containsAll(fence.members())
                ? fence(fence.peers(), fence.members(), cause)
                : Stream.empty();
    }

    /** A member that restarts as a new cluster drops the others, whether or not the agent can read the member list. */
    private Stream<IncidentFact> ofDroppedVoters(Incident previous) {
        Stream<String> byList = file.members().stream()
                .map(MemberCase::name)
                .filter(file.state().droppedVoters()::contains);
        Stream<String> byReset = Situation.of(previous).stream()
                .filter(each -> each.proven() && file.runbook().has(each.cause(), Behaviour.NEW_CLUSTER))
                .flatMap(each -> each.subjects().stream())
                .flatMap(new FormerVoters(file.state())::droppedBy);
        return Stream.concat(byList, byReset)
                .map(name -> new IncidentFact(
                        IncidentFact.Kind.FENCED, List.of(name), List.of(), null, DroppedVoters.CAUSE));
    }

    /** Fences those of the members that have stopped. One that sends an unusable response of its own has not. */
    private Stream<IncidentFact> fence(List<String> members, List<String> rivals, String cause) {
        return notResponding(members)
                .filter(member -> !member.look().isUnusable() || member.look().mayBeAStandIn())
                .map(MemberCase::name)
                .map(name -> new IncidentFact(
                        IncidentFact.Kind.FENCED,
                        List.of(name),
                        rivals.stream().filter(rival -> !rival.equals(name)).toList(),
                        null,
                        cause));
    }

    private Stream<MemberCase> notResponding(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(file.member(name)))
                .filter(member -> member.looked() && !member.answers());
    }

    private boolean hasEnded(IncidentFact fence, String member, Set<String> fenced) {
        if (!DroppedVoters.CAUSE.equals(fence.detail())) {
            return hasRejoined(member);
        }
        DroppedVoters dropped = file.state().droppedVoters();
        return dropped.clears(member)
                || (!dropped.contains(member)
                        && (hasRejoined(member) || new FormerVoters(file.state()).mayBeAddedAgain(fenced)));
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
