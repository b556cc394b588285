package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.PictureHistory;
import io.quorumwatch.state.picture.Restored;
import io.quorumwatch.state.verdict.ServiceFindings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A cluster as its readings have shown it. Immutable: {@link #with} returns the next state. */
public final class ClusterState {

    private final WatchPlan plan;
    private final Map<String, Integer> positions;
    private final List<ObservedMember> members;
    private final UnwatchedPeers unwatched;
    private final Membership membership;
    private final @Nullable MemberReading reading;
    private final List<ObservedMember> claimants;
    private final LeaderHistory history;
    private final PictureHistory pictures;
    private final Instant lastElection;
    private final List<Approval> approvals;
    private final ServiceFindings findings;
    private final List<Maintenance> windows;
    private final Departures departures;
    private final DroppedVoters droppedVoters;
    private final SharedIds sharedIds;
    private final DataLedger ledger;
    private final @Nullable Instant steadySince;

    /** In the order of {@link #members}. */
    private final List<ServingHistory> serving;

    private final ServiceHistory service;

    private ClusterState(
            WatchPlan plan,
            List<ObservedMember> members,
            List<ServingHistory> serving,
            ServiceHistory service,
            UnwatchedPeers unwatched,
            LeaderHistory history,
            @Nullable PictureHistory pictures,
            Instant lastElection,
            List<Approval> approvals,
            Departures departures,
            DroppedVoters droppedVoters,
            SharedIds sharedIds,
            DataLedger ledger) {
        this.plan = plan;
        this.members = members;
        this.positions = new HashMap<>();
        for (int i = 0; i < members.size(); i++) {
            positions.put(members.get(i).name(), i);
        }
        this.unwatched = unwatched;
        this.membership = Membership.of(plan, members, unwatched.count());
        this.reading = null;
        this.droppedVoters = droppedVoters;
        this.sharedIds = sharedIds;
        this.claimants = claimants(members, membership, sharedIds);
        this.history = history.retain(positions.keySet());
        this.ledger = ledger.retain(positions.keySet());
        this.lastElection = lastElection;
        this.approvals = approvals;
        this.findings = ServiceFindings.NONE;
        this.windows = List.of();
        this.departures = departures;
        this.steadySince = null;
        this.serving = serving;
        this.service = service;
        this.pictures = pictures == null ? PictureHistory.initial(this) : pictures.withPlan(this);
    }

    private ClusterState(
            ClusterState before,
            int position,
            MemberReading received,
            List<Approval> approvals,
            ServiceFindings findings,
            List<Maintenance> windows) {
        this.findings = findings;
        this.windows = windows;
        this.approvals = List.copyOf(approvals);
        Instant at = received.answeredAt();
        plan = before.plan;
        positions = before.positions;
        ObservedMember previous = before.members.get(position);
        MemberReading confirmed = Readings.withConfirmedState(received, before.members);
        ObservedMember member =
                previous.with(Readings.withoutAliases(confirmed, before.membership.duplicates()), before);
        List<ObservedMember> next = new ArrayList<>(before.members);
        next.set(position, member);
        members = Collections.unmodifiableList(next);
        reading = Objects.requireNonNull(member.latest());
        unwatched =
                plan.inCommittee(member.name()) ? before.unwatched.with(reading, positions.keySet()) : before.unwatched;
        boolean affected = Membership.isAffected(previous, member)
                || DroppedVoters.isEmptyLeader(previous) != DroppedVoters.isEmptyLeader(member);
        membership = affected || unwatched.count() != before.unwatched.count()
                ? Membership.of(plan, members, unwatched.count())
                : before.membership;
        departures = before.departures.with(before, member, membership, at);
        droppedVoters = affected && topology() != Topology.EXTERNAL
                ? before.droppedVoters.with(members, membership)
                : before.droppedVoters;
        sharedIds = before.sharedIds.with(member, members, membership, at);
        claimants = claimants(members, membership, sharedIds);
        ObservedMember leader = soleReachable(claimants, at);
        LeaderHistory updated = before.history.with(member, members, leader, membership);
        history = !updated.served() && leader != null && majorityJoined(members, membership, at)
                ? updated.asServed()
                : updated;
        // A stalled leader keeps its claim, so only the new claim shows that election.
        boolean leaderLost =
                claimants.contains(member) && (member.up() ? previous.signals().isFalse(Signal.LEADS) : previous.up());
        boolean electing =
                leaderLost || history.replaced() || claimants.stream().noneMatch(ObservedMember::up);
        lastElection = electing ? at : before.lastElection;
        boolean repeats = member.repeats(previous)
                && membership.equals(before.membership)
                && claimants.size() == before.claimants.size();
        // Last, because each of these reads the rest of this state.
        pictures = before.pictures.with(before, this, repeats && before.isSteady(at));
        ledger = before.ledger.with(this);
        List<ServingHistory> served = new ArrayList<>(before.serving);
        served.set(position, served.get(position).with(this, member, at));
        serving = served;
        service = before.service.with(this, at);
        boolean routine = repeats
                && findings.storeDown() == before.findings.storeDown()
                && service.service().equals(before.service.service())
                && timeline().kind() == before.timeline().kind()
                && served.get(position)
                        .serving()
                        .equals(before.serving.get(position).serving());
        steadySince = routine && before.steadySince != null ? before.steadySince : at;
    }

    /** The state before the first reading. */
    public static ClusterState initial(WatchPlan plan) {
        return unscraped(plan, LeaderHistory.NONE, ServiceHistory.NONE, DroppedVoters.NONE, DataLedger.EMPTY);
    }

    private static ClusterState unscraped(
            WatchPlan plan,
            LeaderHistory history,
            ServiceHistory service,
            DroppedVoters droppedVoters,
            DataLedger ledger) {
        return new ClusterState(
                plan,
                plan.members().stream().map(ObservedMember::new).toList(),
                Collections.nCopies(plan.members().size(), ServingHistory.NONE),
                service,
                UnwatchedPeers.NONE,
                history,
                null,
                Instant.MIN,
                List.of(),
                Departures.NONE,
                droppedVoters,
                SharedIds.NONE,
                ledger);
    }

    /** The state after a reading. A late reading of a member that is no longer configured changes nothing. */
    public ClusterState with(MemberReading next) {
        return with(next, approvals);
    }

    /** The state after a reading, with the restarts that are approved now. */
    public ClusterState with(MemberReading next, List<Approval> approved) {
        return with(next, approved, findings);
    }

    /** The state after a reading, with the restarts that are approved now and the watchers' latest findings. */
    public ClusterState with(MemberReading next, List<Approval> approved, ServiceFindings found) {
        return with(next, approved, found, windows);
    }

    /** The same, with the present maintenance windows of all clusters. */
    public ClusterState with(
            MemberReading next, List<Approval> approved, ServiceFindings found, List<Maintenance> declared) {
        Integer position = positions.get(next.member());
        return position == null ? this : new ClusterState(this, position, next, approved, found, declared);
    }

    /** The state under another plan. Members with an unchanged configuration keep their history. */
    public ClusterState withPlan(WatchPlan changed) {
        return changed.equals(plan) ? this : withPlan(changed, ledger);
    }

    /** Like {@link #withPlan(WatchPlan)}, with what is known of the data from elsewhere. */
    public ClusterState withPlan(WatchPlan changed, DataLedger data) {
        List<ObservedMember> retained = new ArrayList<>();
        List<ServingHistory> served = new ArrayList<>();
        boolean sameChecks =
                changed.cluster().parameters().equals(plan.cluster().parameters())
                        && Objects.equals(
                                changed.cluster().options().writeCheck(),
                                plan.cluster().options().writeCheck());
        for (MemberConfig config : changed.members()) {
            ObservedMember known = member(config.name());
            boolean same = known != null && known.config().isSameMember(config);
            retained.add(known != null && same ? known.with(config, sameChecks) : new ObservedMember(config));
            served.add(same ? servingHistory(config.name()) : ServingHistory.NONE);
        }
        return new ClusterState(
                changed,
                List.copyOf(retained),
                served,
                service,
                unwatched,
                history,
                pictures,
                lastElection,
                approvals,
                departures,
                droppedVoters,
                sharedIds,
                data);
    }

    /** The state before the first reading, with the voters that an earlier agent has seen dropped. */
    static ClusterState initial(WatchPlan plan, List<DroppedVoter> dropped) {
        return unscraped(
                plan, LeaderHistory.NONE, ServiceHistory.NONE, DroppedVoters.restored(dropped), DataLedger.EMPTY);
    }

    /** Drops everything that has a timestamp. */
    ClusterState afterClockJump() {
        return unscraped(plan, history.afterClockJump(), service.afterClockJump(), droppedVoters, ledger);
    }

    public WatchPlan plan() {
        return plan;
    }

    /**
     * The reading that produced this state, corrected for duplicate and load-balanced addresses. Every published state has one.
     *
     * @throws IllegalStateException if this state did not come from {@link #with}
     */
    public MemberReading reading() {
        if (reading == null) {
            throw new IllegalStateException("this state was not derived from a reading");
        }
        return reading;
    }

    /** All members, in configuration order. */
    public List<ObservedMember> members() {
        return members;
    }

    public @Nullable ObservedMember member(String name) {
        Integer position = positions.get(name);
        return position == null ? null : members.get(position);
    }

    /** Finds a member by its configured name, or else by its id in the watched system. */
    public @Nullable ObservedMember resolve(String nameOrId) {
        ObservedMember named = member(nameOrId);
        return named != null
                ? named
                : members.stream()
                        .filter(member -> nameOrId.equals(member.identity())
                                && !membership.duplicates().containsKey(member.name()))
                        .findFirst()
                        .orElse(null);
    }

    /** Who is present, linked and leading, and whether there is a quorum. */
    public Picture picture(Instant now) {
        return pictures.picture(this, now);
    }

    /** Like {@link #picture(Instant)}, for a rule that has restored an alert of an earlier agent. */
    public Picture picture(Instant now, Restored restored) {
        return pictures.picture(this, restored, now);
    }

    /** Whether clients can use the cluster. */
    public Service service(Instant now) {
        return service.at(now, serviceValidity());
    }

    /** Whether the cluster fails by a single round of scrapes, and the next one may show that it was back within an election's time. */
    public boolean failsProvisionally() {
        return service.provisional();
    }

    /** When the cluster served, was down or could not be seen. */
    public ServiceTimeline timeline() {
        return service.recorder().timeline();
    }

    /** What the watchers had found before the latest reading. */
    public ServiceFindings findings() {
        return findings;
    }

    /** Whether leaders keep falling, or members only remember one: all are visible, and none has a leader that counts. */
    public boolean lacksLeader(Instant now) {
        return hasServed() && !service(now).serves() && new ServiceEvidence(this, now).lacksLeader();
    }

    /** Whether the cluster does not serve although its followers hear a leader, which does not respond to the agent. No election will help. */
    public boolean failsUnderUnseenLeader(Instant now) {
        return service(now).fails() && new ServiceEvidence(this, now).failsUnderUnseenLeader();
    }

    /** Whether a member's previous leader fell before it had lasted or committed. */
    public boolean leadersFall() {
        return serving.stream()
                .anyMatch(member ->
                        member.tenure().followsShortOne() && !member.tenure().established());
    }

    /** How long {@link #service} holds without another reading. */
    public Duration serviceValidity() {
        return plan.cluster().readingsLast().plus(plan.periods().electionAllowance());
    }

    /** Whether the member works in full. Unknown for a name that is not configured, and once its scrapes have stopped. */
    public Serving serving(String name, Instant now) {
        ObservedMember member = member(name);
        MemberReading latest = member == null ? null : member.latest();
        if (latest == null) {
            return Serving.UNKNOWN;
        }
        Serving known = servingHistory(name).serving();
        Instant expiry = known.serves() && member != null
                ? member.staleAt()
                : latest.answeredAt().plus(plan.cluster().readingsLast());
        return now.isBefore(expiry) ? known : new Serving(Serving.Reason.UNKNOWN, expiry);
    }

    /** Whether a load balancer should send clients to the member. No rule or advice may depend on this. */
    public MemberReadiness readiness(String name, Instant now) {
        ObservedMember member = member(name);
        return member == null
                ? new MemberReadiness(Serving.UNKNOWN, null)
                : new ReadinessRules(this, member, now).evaluate();
    }

    /** {@link #servingJson(String, Instant)} of every member, by name. */
    public Map<String, Object> servingJson(Instant now) {
        Map<String, Object> json = new TreeMap<>();
        members.forEach(member -> json.put(member.name(), servingJson(member.name(), now)));
        return json;
    }

    /** The member's {@link Serving#toJson()}, with its readiness if that differs. */
    public Map<String, Object> servingJson(String name, Instant now) {
        Serving state = serving(name, now);
        MemberReadiness readiness = readiness(name, now);
        Map<String, Object> json = state.toJson();
        if (!readiness.forClients().equals(state) || readiness.degraded() != null) {
            json.put(MemberReadiness.FIELD, readiness.toJson());
        }
        return json;
    }

    /**
     * Whether every scrape has succeeded for {@link Timing#SOON}, without a change of any role, link or serving state. Rules that compare
     * members need that long to confirm a change.
     */
    public boolean isSteady(Instant now) {
        return steadySince != null && now.isAfter(steadySince.plus(Timing.SOON));
    }

    /** The member's recent dropouts. */
    public Stability stability(String name) {
        return servingHistory(name).stability();
    }

    ServingHistory servingHistory(String name) {
        Integer position = positions.get(name);
        return position == null ? ServingHistory.NONE : serving.get(position);
    }

    /** The members whose last successful scrape showed them leading. */
    List<ObservedMember> claimants() {
        return claimants;
    }

    /** When the cluster was last seen losing its leader, without one, or with a new one. */
    Instant lastElection() {
        return lastElection;
    }

    /** The profile's topology, unless the members report another. */
    public Topology topology() {
        return plan.catalogue().topology().of(members.stream().map(ObservedMember::signals));
    }

    public Membership membership() {
        return membership;
    }

    /** Who still has the data. */
    public DataLedger ledger() {
        return ledger;
    }

    /** The former voters that could elect a leader among themselves. */
    public DroppedVoters droppedVoters() {
        return droppedVoters;
    }

    /** Whether the member is one of several leaders, and another process is proven to run under its id. The id still has only one vote. */
    public boolean leadsUnderSharedId(String name) {
        return sharedIds.hasRival(name)
                && claimants.size() > 1
                && claimants.stream().anyMatch(member -> member.name().equals(name));
    }

    /** Whether every member that has an endpoint has been scraped, successfully or not. */
    public boolean allScraped() {
        for (ObservedMember member : members) {
            if (member.latest() == null && !member.config().isKnownFromLogAlone()) {
                return false;
            }
        }
        return true;
    }

    /** Whether there are members to scrape, and no scrape has ended yet. */
    public boolean awaitsFirstScrape() {
        return !allScraped() && members.stream().allMatch(member -> member.latest() == null);
    }

    /**
     * The names of the reachable members that lead at the same time, in configuration order. A claim that was scraped before another
     * member took over does not count, and a member with two addresses counts once.
     */
    public List<String> leaders(Instant now) {
        Instant latestTakeover = Instant.MIN;
        for (ObservedMember member : claimants) {
            if (claimants.size() > 1 && member.reachable(now)) {
                latestTakeover = Instants.later(latestTakeover, member.leadsSince());
            }
        }
        List<String> leaders = new ArrayList<>(claimants.size());
        for (ObservedMember member : claimants) {
            MemberReading claim = member.lastSuccess();
            if (claim != null && member.reachable(now) && !claim.answeredAt().isBefore(latestTakeover)) {
                leaders.add(member.name());
            }
        }
        return leaders;
    }

    /** The leader; null if there is none, or if another reachable member also claimed leadership when it was last scraped. */
    public @Nullable ObservedMember soleLeader(Instant now) {
        return soleReachable(claimants, now);
    }

    /** The most recent sole leader, whether or not it still leads; null if none has been seen. */
    public @Nullable ObservedMember lastLeader() {
        String name = history.leader();
        return name == null ? null : member(name);
    }

    /** The term of the member that was last seen to lead; {@code NaN} if none has reported one. */
    double lastLeaderTerm() {
        return history.term();
    }

    /** Whether the member claims to lead without the lock, although a later primary has replaced it. */
    public boolean isReplacedLeader(String name) {
        ObservedMember member = member(name);
        return member != null && wal().lineage().isReplaced(member);
    }

    /** Whether a member has been seen as the only primary with this {@link ObservedMember#dataId()}. */
    public boolean hasLedAlone(String dataId) {
        return wal().lineage().identifiers().contains(dataId);
    }

    WalHistory wal() {
        return history.wal();
    }

    /** Whether the cluster has been seen with a leader and a majority. From then on it gets no start-up grace. */
    public boolean hasServed() {
        return history.served();
    }

    /** The approved restarts of this cluster's members. One that has just expired may still be among them. */
    public List<Approval> approvals() {
        return approvals;
    }

    /** Whether a maintenance window covers the member. A reserved restart is none. */
    boolean hasWindow(String member, Instant now) {
        return windows.stream()
                .filter(window -> !window.restart() && window.hasBegun(now) && !window.isOver(now))
                .filter(window -> window.isOn(plan.watched()))
                .anyMatch(
                        window -> window.members().isEmpty() || window.members().contains(member));
    }

    /** Whether the member left the cluster on purpose, so recently that it may still be in discovery or the configuration. */
    public boolean hasJustLeft(String name, Instant now) {
        Instant left = departures.leftAt().get(name);
        return left != null && now.isBefore(left.plusSeconds((long) plan.limit(Limit.REMOVAL_GRACE_SECONDS)));
    }

    /** Leader changes since monitoring began. Never decreases. */
    public long leaderChanges() {
        return history.changes();
    }

    /** Whether {@link #reading()} showed that another member has become the sole leader. */
    public boolean leaderReplaced() {
        return history.replaced();
    }

    /** Whether the address leads to a process of another group than those of the joined members, so that the member itself is not watched. */
    boolean isForeign(ObservedMember member) {
        String group = member.group();
        return group != null
                && member.signals().isFalse(Signal.IN_GROUP)
                && members.stream()
                        .anyMatch(peer -> peer.signals().isTrue(Signal.IN_GROUP)
                                && peer.group() != null
                                && !group.equals(peer.group()));
    }

    boolean commitsWithMajority(ObservedMember leader, Instant now) {
        return leader.name().equals(pictures.committingLeader(this, now));
    }

    /** When the next fact expires if no reading arrives; {@link Instant#MAX} if none does. */
    public Instant nextExpiry(Instant now) {
        return pictures.nextExpiry(this, now);
    }

    private static boolean majorityJoined(List<ObservedMember> members, Membership membership, Instant now) {
        return members.stream()
                        .filter(member -> member.reachable(now)
                                && member.signals().isTrue(Signal.IN_GROUP)
                                && membership.voters().contains(member.name()))
                        .count()
                >= membership.majority();
    }

    private static List<ObservedMember> claimants(
            List<ObservedMember> members, Membership membership, SharedIds sharedIds) {
        List<ObservedMember> claimants = new ArrayList<>(1);
        for (ObservedMember member : members) {
            if (member.signals().isTrue(Signal.LEADS)
                    && !member.signals().isFalse(Signal.IN_GROUP)
                    && (membership.group().contains(member.name()) || sharedIds.hasRival(member.name()))) {
                claimants.add(member);
            }
        }
        // A second process under a member's id shows a split, but never that the cluster has a leader.
        if (!sharedIds.pairs().isEmpty()
                && claimants.stream().filter(member -> !member.stopped()).count() < 2) {
            claimants.removeIf(member -> !membership.group().contains(member.name()));
        }
        return claimants;
    }

    private static @Nullable ObservedMember soleReachable(List<ObservedMember> members, Instant now) {
        ObservedMember sole = null;
        for (ObservedMember member : members) {
            if (member.reachable(now)) {
                if (sole != null) {
                    return null;
                }
                sole = member;
            }
        }
        return sole;
    }
}
