package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.TableChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is remembered of one cluster for its diagnosis. Bounded by its members and conditions. Pure; used by one thread at a time.
 */
public final class CaseFile {

    /** Elections, bonds and logs are in order within seconds once all members are bonded. */
    public static final Duration SETTLES = Duration.ofSeconds(10);

    private WatchPlan plan;
    private ClusterState state;
    private Instant observedAt = Instant.MIN;
    /** All work that is declared, on whichever clusters. */
    private List<Maintenance> maintenance = List.of();

    private final Map<String, MemberCase> members = new LinkedHashMap<>();

    private final StandingVerdicts verdicts = new StandingVerdicts();
    private final Beginning beginning = new Beginning();
    private final MissingEdges missingEdges = new MissingEdges();
    private CommitteeShape shape = CommitteeShape.of(null);
    private List<MemberCase> committee = List.of();
    private List<LinkHistory> links = List.of();

    public CaseFile(WatchPlan plan) {
        this.plan = plan;
        state = ClusterState.initial(plan);
        addMembers();
    }

    /** The cluster has other members, or is judged otherwise, from now on; what was said of those that leave is forgotten. */
    public void change(WatchPlan changed) {
        plan = changed;
        state = state.withPlan(changed);
        addMembers();
        verdicts.forgetSubjects(subject -> !changed.knows(subject));
    }

    /** This work is declared from now on, and no other. */
    public void declare(Collection<Maintenance> declared) {
        maintenance = List.copyOf(declared);
    }

    /** The work that is declared on the cluster, or on any of its members. */
    public List<Maintenance> maintenance() {
        return maintenance.stream()
                .filter(work -> work.isOn(plan.watched())
                        && (work.members().isEmpty() || work.members().stream().anyMatch(members::containsKey)))
                .toList();
    }

    private void addMembers() {
        Map<String, MemberCase> known = new HashMap<>(members);
        members.clear();
        for (ObservedMember member : state.members()) {
            MemberCase before = known.get(member.name());
            members.put(
                    member.name(),
                    before != null && before.member().equals(member.config()) ? before : new MemberCase(member));
        }
        updateGroup();
    }

    private void updateGroup() {
        members.values()
                .forEach(member -> member.setInGroup(state.membership().group().contains(member.name())));
        List<MemberCase> before = committee;
        committee = members.values().stream().filter(MemberCase::inCommittee).toList();
        if (!plan.catalogue().has("directed-links")) {
            links = List.of();
        } else if (links.isEmpty() || !committee.equals(before)) {
            links = LinkHistory.among(committee);
        }
    }

    /** As {@link #read(ClusterState)}, for a caller that has no shared state. */
    public boolean read(MemberReading reading) {
        return members.containsKey(reading.member()) && read(state.with(reading));
    }

    /** Takes in the state after a scrape and returns whether the evidence changed. */
    public boolean read(ClusterState next) {
        MemberReading reading = next.reading();
        ClusterState previous = state;
        // During a reload, the state can have an older or newer plan.
        state = next.withPlan(plan);
        observedAt = reading.answeredAt();
        boolean moved = !previous.membership().equals(state.membership());
        if (moved) {
            updateGroup();
        }
        MemberCase member = members.get(reading.member());
        ObservedMember observed = state.member(reading.member());
        if (member == null || observed == null || observed.latest() == null) {
            return moved;
        }
        moved |= member.read(observed, reading);
        if (member.inCommittee()) {
            member.compare(size() - 1 - gone(), settles());
            long known = committee.stream()
                    .filter(each -> each.membership().everInGroup())
                    .count();
            if (member.signal(Signal.BONDS) >= known - 1) {
                member.membership().hasAllBonds(reading.answeredAt());
            }
            if (reading.seen() && member.index().read(reading)) {
                member.index().trackReconnection(stands(Condition.PARTITION), indexOfLinkedLeader(observed));
                member.index().compare(highestLinkedTo(member));
            }
            beginning.look(this, reading.answeredAt());
            committee.forEach(each -> Bonds.compare(this, each, reading.answeredAt()));
            if (reading.seen()) {
                member.leaderContact().read(reading, state.soleLeader(observedAt));
            }
            member.classifyInterruption(observedAt);
            if (moved) {
                links.forEach(link -> link.update(observedAt));
            }
            // Looks mostly say what the last ones said, and then nothing is compared while nothing is missing.
            if (moved || missingEdges.isCounting()) {
                missingEdges.look(committee, reading.answeredAt());
            }
        }
        return moved;
    }

    /**
     * The highest index of the member's peers that answer, when all links between it and them are up, both ways. Where one is missing,
     * the network may keep entries from it over the others too: they are seen to break only now and then.
     */
    private double highestLinkedTo(MemberCase member) {
        double highest = Double.NEGATIVE_INFINITY;
        for (MemberCase peer : committee) {
            if (peer == member || !peer.answers()) {
                continue;
            }
            if (!Boolean.TRUE.equals(member.linkedTo(peer)) || !Boolean.TRUE.equals(peer.linkedTo(member))) {
                return Double.NEGATIVE_INFINITY;
            }
            highest = Math.max(highest, peer.index().index());
        }
        return highest;
    }

    private double indexOfLinkedLeader(ObservedMember member) {
        ObservedMember leader = state.soleLeader(observedAt);
        boolean linked = leader != null
                && (leader.name().equals(member.name())
                        || (!Boolean.FALSE.equals(member.linkTo(leader))
                                && !Boolean.FALSE.equals(leader.linkTo(member))));
        return leader != null && linked ? leader.signals().get(Signal.MAJORITY_INDEX) : Double.NaN;
    }

    /** The responding members that have received no entries since a network fault cut them off. */
    public List<String> awaitingEntries() {
        return committee.stream()
                .filter(member -> member.answers() && member.index().awaitsEntries())
                .map(MemberCase::name)
                .toList();
    }

    /** A round that was lost to a start is missed when its deadline passes; everything else shows sooner. */
    private Duration settles() {
        return plan.terms().expectsRounds() ? SETTLES.plus(plan.terms().roundStallLimit()) : SETTLES;
    }

    public void hear(LogEvent event) {
        MemberCase member = members.get(event.member());
        if (member == null) {
            return;
        }
        String named = event.field("peer");
        ObservedMember peer = named == null ? null : state.resolve(named);
        MemberCase other = peer == null ? null : members.get(peer.name());
        boolean aboutOther = other != null && other != member && LastEvents.aboutPeer(event.kind());
        member.hear(event, other == null ? named : other.name(), aboutOther);
        if (other != null && aboutOther) {
            other.mentioned(event);
        } else if (event.kind() == EventKind.RIVAL_LEADER) {
            beginning.rivals(event.at());
        }
    }

    /** Remembers what the judge said; returns whether that is something else than it said last. */
    public boolean hear(Verdict verdict) {
        trackPartition(verdict);
        return verdicts.hear(verdict);
    }

    /** Adopts the cluster's next verdict table, and returns whether that is news. */
    public boolean accept(TableChange change) {
        if (change.update().concern() == Concern.BOND) {
            change.published().forEachRemaining(this::trackPartition);
        }
        return verdicts.accept(change);
    }

    private void trackPartition(Verdict verdict) {
        if (Condition.PARTITION.isOf(verdict)) {
            shape = shape.next(verdict);
            missingEdges.hear(verdict, shape);
        }
    }

    public WatchPlan plan() {
        return plan;
    }

    /** What shape the committee's bonds form. */
    public CommitteeShape shape() {
        return shape;
    }

    /** The causes and remedies of the cluster's profile. */
    public Runbook runbook() {
        return Runbook.of(plan.catalogue());
    }

    /** The system's own noun for a generic term, such as {@code link}. */
    public String term(String term) {
        return plan.catalogue().term(term);
    }

    /** Whether the cluster keeps a list of its members, from which one can be removed. */
    public boolean listsItsMembers() {
        return plan.catalogue().has("membership-list");
    }

    public Collection<MemberCase> members() {
        return members.values();
    }

    @Nullable
    public MemberCase member(@Nullable String name) {
        return members.get(name);
    }

    public List<MemberCase> committee() {
        return committee;
    }

    public List<String> leaders() {
        return state.leaders(observedAt);
    }

    /** Identity, reachability, voters, leader and links. This class adds their history. */
    public ClusterState state() {
        return state;
    }

    /** The size of the consensus group, including members that are not monitored. */
    public int size() {
        return state.membership().size();
    }

    /** The number of votes that a quorum needs. */
    public int majority() {
        return state.membership().majority();
    }

    /** How the committee began. */
    public Beginning beginning() {
        return beginning;
    }

    /** Which links are missing, and whether only these were. */
    public MissingEdges missingEdges() {
        return missingEdges;
    }

    /** The links between the members of the consensus group, where a member's link is up exactly while it receives from the peer. */
    public List<LinkHistory> links() {
        return links;
    }

    /** Whether the profile declares that nothing is committed without a majority, so that a partition leaves at most one side working. */
    public boolean commitsNeedMajority() {
        return committee.stream()
                .map(MemberCase::page)
                .anyMatch(reading -> reading != null && reading.signals().has(Signal.MAJORITY_INDEX));
    }

    /** How many of the committee are in their group, as their pages say. */
    public int joined() {
        return (int) committee().stream()
                .filter(member -> member.signal(Signal.IN_GROUP) == 1)
                .count();
    }

    /** Whether no member says anything, not even that its port is closed. */
    public boolean nobodyAnswers() {
        return members.values().stream().noneMatch(member -> member.answers() || member.gone());
    }

    /** How many of the committee are known not to run. */
    public int gone() {
        return (int) committee().stream().filter(MemberCase::gone).count();
    }

    public boolean anyLogFollowed() {
        return members.values().stream().anyMatch(member -> member.log().followed());
    }

    /** When such a line was last written by any member; null when never. */
    @Nullable
    public Instant last(EventKind kind) {
        Instant last = null;
        for (MemberCase member : members.values()) {
            Instant at = member.events().last(kind);
            last = at != null && (last == null || at.isAfter(last)) ? at : last;
        }
        return last;
    }

    /** The last word of the judges. */
    public StandingVerdicts verdicts() {
        return verdicts;
    }

    /** Whether the condition is true, perhaps not for long enough to fire, for any subject. */
    public boolean stands(Condition condition) {
        return verdicts.stands(condition);
    }

    public boolean stands(Condition condition, String subject) {
        Verdict verdict = verdicts.of(condition, subject);
        return verdict != null && verdicts.isActive(verdict);
    }
}
