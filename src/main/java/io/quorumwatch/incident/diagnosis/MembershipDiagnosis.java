package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.LinkState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Members that count for the quorum but that the agent does not scrape. */
final class MembershipDiagnosis implements Diagnosis {

    private static final String NOT_STARTED = "voter-not-started";
    private static final String UNMONITORED = "unmonitored-member-down";
    private static final String OUTDATED = "configuration-outdated";
    private static final String DUPLICATE = "duplicate-address";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        ClusterState state = file.state();
        List<ObservedMember> responding =
                state.members().stream().filter(ObservedMember::up).toList();
        List<Hypothesis> hypotheses = new ArrayList<>();
        if (state.membership().votes() <= state.membership().voters().size()) {
            return hypotheses;
        }
        if (isOutdated(file)) {
            List<String> voters = state.membership().unwatched().stream()
                    .map(MemberStatus.Peer::name)
                    .toList();
            Step step = Step.of(OUTDATED)
                    .with("voters", voters)
                    .with("removed", state.membership().removed());
            List<Fact> proof = List.of(outdated(state));
            hypotheses.add(Hypothesis.likely(OUTDATED, null, proof, () -> step).provenBy(proof));
        }
        List<Fact> duplicates = new ArrayList<>();
        Map<String, String> aliases = new TreeMap<>(state.membership().duplicates());
        aliases.keySet().removeIf(state::leadsUnderSharedId);
        aliases.forEach((duplicate, original) -> {
            Fact same = Fact.observed(() -> "the addresses of " + duplicate + " and " + original
                    + " lead to the same member, so one member is not monitored");
            duplicates.add(same);
            hypotheses.add(Hypothesis.likely(
                            DUPLICATE,
                            null,
                            List.of(same),
                            () -> new Step(DUPLICATE, duplicate, Map.of("original", original)))
                    .provenBy(List.of(same)));
        });
        responding.stream()
                .flatMap(MembershipDiagnosis::possibleVoters)
                .distinct()
                .sorted()
                // A member that runs alone may not report its id.
                .filter(id ->
                        responding.stream().noneMatch(member -> member.signals().get(SignalNames.ALONE) > 0))
                .filter(id -> state.resolve(id) == null
                        && file.committee().stream()
                                .noneMatch(member -> member.links().to(id) == LinkState.UP))
                .forEach(id -> hypotheses.add(missing(file, responding, id, duplicates)));
        return hypotheses;
    }

    /** The last member of a replaced cluster cannot report its own removal, so it looks stopped. */
    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        return other.cause().equals(Cause.MEMBER_STOPPED) && isOutdated(file)
                ? List.of(outdated(file.state()))
                : List.of();
    }

    private static boolean isOutdated(CaseFile file) {
        ClusterState state = file.state();
        return !state.membership().removed().isEmpty()
                && state.membership().unwatched().size() >= file.majority()
                && state.members().stream().noneMatch(ObservedMember::up);
    }

    private static Fact outdated(ClusterState state) {
        return Fact.observed(() -> "in the last member list, "
                + state.membership().unwatched().size() + " of "
                + state.membership().votes() + " voters were not watched");
    }

    private static Stream<String> possibleVoters(ObservedMember member) {
        List<MemberStatus.Peer> listed = member.status().members();
        return listed == null
                ? member.status().knownIds().stream()
                : listed.stream().filter(peer -> !peer.learner()).map(MemberStatus.Peer::id);
    }

    private static Hypothesis missing(
            CaseFile file, List<ObservedMember> responding, String id, List<Fact> duplicates) {
        Optional<MemberStatus.Peer> entry = responding.stream()
                .flatMap(member -> Stream.ofNullable(member.status().members()))
                .flatMap(List::stream)
                .filter(peer -> peer.id().equals(id))
                .findFirst();
        boolean started = entry.map(MemberStatus.Peer::started)
                .orElseGet(() -> file.committee().stream()
                        .anyMatch(member -> member.links().names(id)));
        Fact absent = Fact.observed(
                () -> "the " + file.term("cluster") + " has a member " + id + " that is not monitored, and no member "
                        + (started ? "has" : "has had") + " a " + file.term("link") + " to it");
        List<Fact> supporting = new ArrayList<>(duplicates);
        entry.ifPresent(peer -> supporting.add(Fact.observed(
                () -> "the member list shows " + id + (started ? " as " + peer.name() : " as unstarted"))));
        String cause = started ? UNMONITORED : NOT_STARTED;
        Step step = Step.of(cause, file.member(responding.get(0).name()))
                .with("id", id)
                .with(
                        "voter",
                        entry.map(MemberStatus.Peer::name)
                                .filter(name -> !name.isEmpty())
                                .orElse(id))
                .with("votes", file.state().membership().votes());
        return new Hypothesis(cause, null, List.of(absent), supporting, List.of(), () -> step).provenIf(!started);
    }
}
