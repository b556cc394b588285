package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.ReplicationFaults.Fault;
import io.quorumwatch.state.history.LinkHistory;
import io.quorumwatch.state.history.Replication;
import io.quorumwatch.state.link.Partitions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides, at one instant, why entries do not reach a member. {@link ReplicationFaults} finds the specific faults. Each replaces the causes
 * that it resembles, and links that none of them accounts for are a partition or a cut.
 */
final class ReplicationClassifier implements Diagnosis {

    /** The causes that a fault of the same member replaces. */
    private static final Map<String, Set<String>> RESEMBLES = Map.of(
            Cause.DISK_STALLED,
            Set.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED),
            Cause.DISK_SLOW,
            Set.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED),
            Cause.LINK_FLAPPING,
            Set.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED),
            Cause.NETWORK_SLOW,
            Set.of(Cause.MEMBER_FROZEN));

    private static final Set<String> LINKS_DOWN = Set.of(Cause.NETWORK_PARTITION, Cause.LINK_CUT, Cause.LINK_ONE_WAY);

    /** Links that differ by less are considered equally slow. */
    private static final double CLEARLY_SLOWER = 4;

    private final List<Fault> found;

    /** Those that are more than a guess. */
    private final List<Fault> faults;

    ReplicationClassifier(CaseFile file, Instant now) {
        found = new ReplicationFaults(file, now).all();
        faults = found.stream()
                .filter(fault -> fault.hypothesis().likelihood() != Likelihood.POSSIBLE)
                .toList();
    }

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        if (file.committee().size() - file.gone() > 1) {
            hypotheses.add(NetworkDiagnosis.partition(file, now));
            hypotheses.addAll(LinkDiagnosis.cuts(file, now));
        }
        found.forEach(fault -> hypotheses.add(fault.hypothesis()));
        if (!file.history().links().isEmpty()) {
            hypotheses.replaceAll(each ->
                    LINKS_DOWN.contains(each.cause()) && !hasLasted(each, file, now) ? unsupported(each) : each);
        }
        return hypotheses;
    }

    /** Whether every failed link that the hypothesis rests on has been down for long. Other links prove nothing about it. */
    private static boolean hasLasted(Hypothesis hypothesis, CaseFile file, Instant now) {
        String subject = hypothesis.subject();
        Partitions partitions = file.shape().partitions();
        List<LinkHistory> failed = file.history().links().stream()
                .filter(link -> subject != null
                        ? link.isNamed(subject)
                        : partitions.members().isEmpty() || partitions.separates(link.link()))
                .filter(link -> link.isDown() || link.failedForLong(now))
                .toList();
        return !failed.isEmpty() && failed.stream().allMatch(link -> link.failedForLong(now));
    }

    /** A flapping link begins in the same way. */
    private static Hypothesis unsupported(Hypothesis it) {
        return new Hypothesis(
                it.cause(), it.subject(), it.required(), List.of(), it.excluding(), it.next(), it.reach());
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        if (member != null
                && other.cause().equals(Cause.NETWORK_SLOW)
                && !other.reach().inNetwork()) {
            return slowerPeers(file, member);
        }
        List<Fault> replacing = LINKS_DOWN.contains(other.cause())
                ? accountingFor(other, file, now)
                : faults.stream()
                        .filter(fault -> member != null && fault.isOf(member.name()))
                        .filter(fault -> resembled(fault, file).contains(other.cause()))
                        .toList();
        return replacing.stream()
                .flatMap(fault -> fault.hypothesis().required().stream())
                .toList();
    }

    /** The faults behind the lost links that the hypothesis is about; none if any of those links is left over. */
    private List<Fault> accountingFor(Hypothesis other, CaseFile file, Instant now) {
        String subject = other.subject();
        List<Fault> candidates = faults.stream()
                .filter(fault -> !fault.cause().equals(other.cause()))
                .toList();
        List<List<String>> sides = file.shape().parts();
        if (file.history().links().isEmpty()) {
            long unexplained = sides.stream()
                    .filter(side ->
                            side.stream().anyMatch(name -> candidates.stream().noneMatch(fault -> fault.isOf(name))))
                    .count();
            boolean named = !sides.isEmpty() || !file.shape().isSplit();
            return subject == null && named && unexplained <= 1 ? candidates : List.of();
        }
        List<LinkHistory> links = file.history().links().stream()
                .filter(link -> subject == null || link.isNamed(subject))
                .toList();
        boolean complete = links.stream()
                .filter(LinkHistory::isDown)
                .allMatch(link -> candidates.stream().anyMatch(fault -> fault.accountsFor(link, now)));
        // Two sides are not partitioned while messages pass between them, whatever silences their other links.
        return candidates.stream()
                .filter(fault -> links.stream()
                        .filter(link -> fault.accountsFor(link, now))
                        .anyMatch(link -> complete
                                || (subject == null
                                        && fault.cause().equals(Cause.LINK_ONE_WAY)
                                        && sides.size() == 2
                                        && file.shape().partitions().separates(link.link()))))
                .toList();
    }

    /** One member's slow network raises the round-trip time of every peer. It has several slow links, while each peer has only one. */
    private List<Fact> slowerPeers(CaseFile file, MemberCase member) {
        List<Fact> facts = new ArrayList<>();
        faults.stream()
                .filter(fault -> fault.cause().equals(Cause.LINK_FLAPPING))
                .forEach(fault -> facts.addAll(fault.hypothesis().required()));
        for (MemberCase peer : file.committee()) {
            if (file.stands(Condition.PEER_ROUND_TRIP_SLOW, peer.name())
                    && secondSlowest(peer) > CLEARLY_SLOWER * secondSlowest(member)) {
                facts.add(Fact.observed(
                        () -> peer.name() + " has several slow links, and " + member.name() + " has only one"));
            }
        }
        return facts;
    }

    private static double secondSlowest(MemberCase member) {
        return member.history().observed().signals().get(Replication.SECOND_SLOWEST_LINK);
    }

    private static Set<String> resembled(Fault fault, CaseFile file) {
        return file.runbook().has(fault.cause(), Behaviour.HEARTBEATS_ONLY)
                ? Set.of(Cause.MEMBER_FROZEN)
                : RESEMBLES.getOrDefault(fault.cause(), Set.of());
    }
}
