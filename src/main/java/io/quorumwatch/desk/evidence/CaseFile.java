package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RefusalReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.history.ClusterHistory;
import io.quorumwatch.state.history.MemberHistory;
import io.quorumwatch.state.link.Partitions;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.verdict.TableChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The evidence about one cluster: a view of its {@link ClusterHistory}, with verdicts and maintenance windows. Not thread-safe. */
public final class CaseFile {

    /**
     * See {@link MemberHistory#SETTLE_TIME}.
     *
     * @hidden
     */
    public static final Duration SETTLES = MemberHistory.SETTLE_TIME;

    private final ClusterHistory history;
    private final Map<String, MemberCase> members = new LinkedHashMap<>();
    private final StandingVerdicts verdicts = new StandingVerdicts();
    private final Beginning beginning = new Beginning();
    private final MissingEdges missingEdges = new MissingEdges();
    private List<MemberCase> committee = List.of();
    private CommitteeShape shape = new CommitteeShape(false, List.of(), Partitions.NONE);
    private @Nullable LinkGraph shapedFrom;
    private List<Maintenance> windows = List.of();

    /**
     * Internal.
     *
     * @hidden
     */
    public CaseFile(WatchPlan plan) {
        history = new ClusterHistory(plan);
        updateMembers();
    }

    /**
     * Applies another plan, and drops the evidence about members that it lacks.
     *
     * @hidden
     */
    public void change(WatchPlan changed) {
        history.reconfigure(changed);
        updateMembers();
        verdicts.forgetSubjects(subject -> !changed.knows(subject));
    }

    private void updateMembers() {
        Map<String, MemberCase> before = Map.copyOf(members);
        members.clear();
        for (MemberHistory member : history.members()) {
            MemberCase known = before.get(member.name());
            members.put(
                    member.name(),
                    known != null && known.history().equals(member) ? known : new MemberCase(history, member));
        }
        committee = members.values().stream().filter(MemberCase::inCommittee).toList();
    }

    /**
     * Continues with what an earlier agent saw of the members that have stopped, which this one cannot observe again.
     *
     * @hidden
     */
    public void restore(Incident incident) {
        Set<String> stopped = incident.causes().stream()
                .filter(cause -> cause.proven() && cause.cause().equals("member-stopped"))
                .flatMap(cause -> cause.subjects().stream())
                .collect(Collectors.toSet());
        for (IncidentFact fact : incident.facts()) {
            if (fact.kind() == IncidentFact.Kind.REFUSING) {
                fact.members().stream()
                        .filter(stopped::contains)
                        .flatMap(name -> Stream.ofNullable(members.get(name)))
                        .forEach(member -> member.notes().restoreStop(fact.since()));
            }
        }
    }

    /**
     * Replaces the maintenance windows, which may include those of other clusters.
     *
     * @hidden
     */
    public void declare(Collection<Maintenance> declared) {
        windows = List.copyOf(declared);
    }

    /**
     * The windows on this cluster or any of its members. Discovery can drop a member for a moment during its restart.
     *
     * @hidden
     */
    public List<Maintenance> maintenance() {
        return windows.stream()
                .filter(window -> window.isOn(plan().watched())
                        && (window.members().isEmpty()
                                || window.restart()
                                || window.members().stream().anyMatch(members::containsKey)))
                .toList();
    }

    /**
     * Like {@link #read(ClusterState)}, for a caller that has no shared state.
     *
     * @hidden
     */
    public boolean read(MemberReading reading) {
        return members.containsKey(reading.member()) && read(state().with(reading));
    }

    /**
     * Records the state after a scrape, and returns whether the evidence changed.
     *
     * @hidden
     */
    public boolean read(ClusterState next) {
        List<MemberHistory> group = history.group();
        boolean changed = history.accept(next, stands(Condition.PARTITION));
        if (!group.equals(history.group())) {
            updateMembers();
        }
        MemberReading reading = next.reading();
        MemberCase member = members.get(reading.member());
        if (member == null || !reading.equals(member.observed().latest())) {
            return changed;
        }
        member.notes().scraped(reading, member);
        if (member.inCommittee()) {
            beginning.look(this, reading.answeredAt());
            missingEdges.look(committee, reading.answeredAt());
            if (stands(Condition.PARTITION) || !picture().links().equals(shapedFrom)) {
                trackShape(reading.answeredAt());
            }
        }
        return changed;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public void hear(LogEvent event) {
        MemberCase member = members.get(event.member());
        if (member == null) {
            return;
        }
        LogEvent reason = RefusalReason.of(event);
        MemberCase refused = reason == null ? null : memberCalled(reason.member());
        if (reason != null && refused != null) {
            refused.notes().mentioned(reason);
        }
        String named = event.field("peer");
        MemberCase other = named == null ? null : memberCalled(named);
        boolean aboutOther = other != null && other != member && LastEvents.aboutPeer(event.kind());
        member.notes().hear(event, other == null ? named : other.name(), aboutOther);
        if (other != null && aboutOther) {
            other.notes().mentioned(event);
        } else if (event.kind() == EventKind.RIVAL_LEADER) {
            beginning.rivals(event.at());
        }
    }

    private @Nullable MemberCase memberCalled(String nameOrId) {
        ObservedMember member = state().resolve(nameOrId);
        return member == null ? null : members.get(member.name());
    }

    /**
     * Stores a verdict that is not in the cluster's table, and returns whether it is a change.
     *
     * @hidden
     */
    public boolean hear(Verdict verdict) {
        boolean changed = verdicts.hear(verdict);
        if (Condition.PARTITION.isOf(verdict)) {
            trackShape(verdict.at());
        }
        return changed;
    }

    /**
     * Adopts the cluster's next verdict table, and returns whether it is a change.
     *
     * @hidden
     */
    public boolean accept(TableChange change) {
        boolean changed = verdicts.accept(change);
        if (changed && change.update().concern() == Concern.BOND) {
            trackShape(change.update().at());
        }
        return changed;
    }

    private void trackShape(Instant at) {
        Verdict partition = verdicts.of(Condition.PARTITION, null);
        if (partition != null) {
            shapedFrom = picture().links();
            boolean known = shapedFrom.isKnown() && partition.state() != VerdictState.UNKNOWN;
            shape = shape.next(shapedFrom, known, StandingVerdicts.stands(partition));
            missingEdges.hear(partition.saidAt(at), shape);
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public ClusterHistory history() {
        return history;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public ClusterState state() {
        return history.state();
    }

    /**
     * Who was present, linked and leading at the latest scrape, and whether there was a quorum.
     *
     * @hidden
     */
    public Picture picture() {
        return history.picture();
    }

    public WatchPlan plan() {
        return history.plan();
    }

    /**
     * The parts that the links within the consensus group form.
     *
     * @hidden
     */
    public CommitteeShape shape() {
        return shape;
    }

    /**
     * The causes and remedies of the cluster's profile.
     *
     * @hidden
     */
    public Runbook runbook() {
        return Runbook.of(plan().catalogue());
    }

    /**
     * The system's own noun for a generic term, such as {@code link}.
     *
     * @hidden
     */
    public String term(String term) {
        return plan().catalogue().term(term);
    }

    public Collection<MemberCase> members() {
        return members.values();
    }

    public @Nullable MemberCase member(@Nullable String name) {
        return members.get(name);
    }

    /** The members of the consensus group. */
    public List<MemberCase> committee() {
        return committee;
    }

    public List<String> leaders() {
        return history.leaders();
    }

    /**
     * The size of the consensus group, including members that are not monitored.
     *
     * @hidden
     */
    public int size() {
        return state().membership().size();
    }

    /**
     * The number of votes that a quorum needs.
     *
     * @hidden
     */
    public int majority() {
        return picture().quorum().voters().majority();
    }

    /**
     * How the consensus group started.
     *
     * @hidden
     */
    public Beginning beginning() {
        return beginning;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public MissingEdges missingEdges() {
        return missingEdges;
    }

    /**
     * Whether the profile declares that nothing is committed without a majority, so that a partition leaves at most one side working.
     *
     * @hidden
     */
    public boolean commitsNeedMajority() {
        return committee.stream().anyMatch(member -> member.observed().signals().has(Signal.MAJORITY_INDEX));
    }

    /**
     * How many group members report that they have joined.
     *
     * @hidden
     */
    public int joined() {
        return (int)
                committee.stream().filter(member -> member.claim().isInGroup()).count();
    }

    /**
     * Whether no member responds or even refuses a connection.
     *
     * @hidden
     */
    public boolean nobodyAnswers() {
        return members.values().stream().noneMatch(member -> member.answers() || member.gone());
    }

    /** How many group members are known to have stopped. */
    public int gone() {
        return (int) committee.stream().filter(MemberCase::gone).count();
    }

    public boolean anyLogFollowed() {
        return members.values().stream().anyMatch(member -> member.log().followed());
    }

    /** When any member last logged such an event; null if none has. */
    public @Nullable Instant last(EventKind kind) {
        return members.values().stream()
                .flatMap(member -> Stream.ofNullable(member.events().last(kind)))
                .max(Instant::compareTo)
                .orElse(null);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public StandingVerdicts verdicts() {
        return verdicts;
    }

    /** Whether the condition is pending or firing for any subject. */
    public boolean stands(Condition condition) {
        return verdicts.stands(condition);
    }

    public boolean stands(Condition condition, String subject) {
        Verdict verdict = verdicts.of(condition, subject);
        return verdict != null && verdicts.isActive(verdict);
    }
}
