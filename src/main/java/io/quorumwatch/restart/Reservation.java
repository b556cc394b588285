package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive right to restart one member of a cluster.
 *
 * <p>A running agent measures its expiry in elapsed time, so a step of the clock neither ends nor extends it.
 *
 * @param holder a name that the caller chose
 * @param processStart the member's start time when the reservation was made, in seconds by its own clock; null if it exports none, and
 *     {@link #UNREACHED_START} if no restart ends the reservation
 * @param approval null unless the Kubernetes guard made it; agents up to 0.3.0 neither set nor forward it
 * @param host null unless it is part of a host's reservation
 */
public record Reservation(
        String cluster,
        String member,
        String holder,
        Instant from,
        Instant until,
        @Nullable Double processStart,
        @Nullable PodApproval approval,
        @Nullable HostClaim host) {

    /**
     * The guard's permission to remove one pod. Something else may still refuse the removal.
     *
     * @param eviction whether disruption budgets apply to it, unlike to a deletion
     * @param permanent whether the pod will not be replaced
     * @param cordoned whether the pod's node was cordoned; agents up to 0.4.0 neither set nor forward it
     */
    public record PodApproval(String podUid, boolean eviction, boolean permanent, boolean cordoned) {

        public PodApproval(String podUid, boolean eviction, boolean permanent) {
            this(podUid, eviction, permanent, false);
        }

        /** Whether this pod replaces one of a drained node and fits no other node, as with a local volume. */
        public boolean waitsForNode(Pod pod) {
            return cordoned
                    && isReplacedBy(pod)
                    && pod.state() == Pod.State.PENDING
                    && pod.detail().startsWith("Unschedulable");
        }

        /** Whether this is the approved pod, and its deletion has not begun. */
        public boolean isUnusedBy(@Nullable Pod pod) {
            return pod != null && podUid.equals(pod.uid()) && !pod.terminating();
        }

        /** Whether this pod of the same name has taken the place of the approved one. */
        public boolean isReplacedBy(Pod pod) {
            return pod.uid() != null && !podUid.equals(pod.uid());
        }
    }

    /** A start time that no process exceeds. Agents of every release therefore keep a reservation that stores it. */
    public static final double UNREACHED_START = Double.MAX_VALUE;

    /** No member's name contains a space. */
    private static final String UNPLACED = "any member on ";

    /** A process's start time is computed from the host's boot time, which can shift by a second. */
    private static final double START_TIME_JITTER_SECONDS = 1.5;

    public Reservation(
            String cluster, String member, String holder, Instant from, Instant until, @Nullable Double processStart) {
        this(cluster, member, holder, from, until, processStart, null);
    }

    public Reservation(
            String cluster,
            String member,
            String holder,
            Instant from,
            Instant until,
            @Nullable Double processStart,
            @Nullable PodApproval approval) {
        this(cluster, member, holder, from, until, processStart, approval, null);
    }

    /** One cluster's part of a host's reservation. The member is null if it is unknown which one runs there, if any. */
    public static Reservation onHost(
            HostClaim host, String cluster, @Nullable String member, String holder, Instant from, Instant until) {
        return new Reservation(
                cluster, member == null ? UNPLACED + host.name() : member, holder, from, until, null, null, host);
    }

    /** Whether it stands for any member of a cluster that may have one on the reserved host. */
    public boolean isUnplaced() {
        return member.startsWith(UNPLACED);
    }

    /** Whether it is part of a host's reservation that has not been released. */
    public boolean holdsHost() {
        return host != null && host.releasedAt() == null;
    }

    /** Whether it outlasts any number of restarts. */
    public boolean lastsUntilRelease() {
        return holdsHost() || (processStart != null && processStart == UNREACHED_START);
    }

    /** This part of a host's reservation, with another state or end. */
    public Reservation with(HostClaim claim, Instant end) {
        return new Reservation(cluster, member, holder, from, end, null, null, claim);
    }

    /** A reservation of a member as it runs in this state. */
    public static Reservation of(ClusterState state, String member, String holder, Instant from, Instant until) {
        ObservedMember observed = state.member(member);
        double start = observed == null ? Double.NaN : observed.signals().get(Signal.START_TIME);
        return new Reservation(
                state.plan().watched(), member, holder, from, until, Double.isFinite(start) ? start : null);
    }

    /** A reservation of a member that only its release or its expiry ends. */
    public static Reservation untilRelease(String cluster, String member, String holder, Instant from, Instant until) {
        return new Reservation(cluster, member, holder, from, until, UNREACHED_START);
    }

    /** Whether it overrules advice with this reason for a member of its cluster. Starting one that is down takes nothing from the holder. */
    public boolean blocks(String other, String reason) {
        return !member.equals(other) && !reason.equals(RestartAdvice.Reason.ALREADY_DOWN.word());
    }

    /** Whether the other keeps it from being granted. The same holder may reserve a member again, and anyone may once its host is released. */
    public boolean excludes(Reservation other) {
        boolean released = other.host != null && !other.holdsHost();
        return cluster.equals(other.cluster)
                && !(member.equals(other.member) && (released || holder.equals(other.holder)));
    }

    /** Whether it has served its purpose, so that it ends before it expires. */
    public boolean isFulfilled(ClusterState state, Instant now) {
        return !lastsUntilRelease() && hasReturned(state, now);
    }

    /** Whether the member serves after the work for which it was reserved. */
    public boolean hasReturned(ClusterState state, Instant now) {
        if (host != null) {
            return host.releasedAt() != null && servesSince(host.releasedAt(), state, now);
        }
        return lastsUntilRelease() ? servesSince(from, state, now) : hasRestarted(state, now);
    }

    /** Without a member to wait for, a scrape of every member is enough, because restart advice then counts those that are absent. */
    private boolean servesSince(Instant releasedAt, ClusterState state, Instant now) {
        Predicate<ObservedMember> scraped =
                each -> each.latest() != null && each.latest().askedAt().isAfter(releasedAt);
        ObservedMember observed = state.member(member);
        return observed == null
                ? !state.members().isEmpty() && state.members().stream().allMatch(scraped)
                : scraped.test(observed) && observed.up() && isBack(state, observed, now);
    }

    /** Whether the member has restarted since the reservation was made, and serves, under its name or as a new pod. */
    private boolean hasRestarted(ClusterState state, Instant now) {
        ObservedMember observed = state.member(member);
        if (observed == null) {
            return hasSuccessor(state, now);
        }
        if (!isBack(state, observed, now)) {
            return false;
        }
        // The start time also shows a restart that happened before this agent watched the cluster.
        double start = observed.signals().get(Signal.START_TIME);
        if (processStart != null) {
            return start > processStart + START_TIME_JITTER_SECONDS;
        }
        // The first process that the agent sees is no restart. Its start time dates it, or else the closed port before
        // it.
        return follows(observed.lifecycle().startedAt())
                || (Double.isFinite(start)
                        ? start > from.toEpochMilli() / 1e3
                        : observed.up() && follows(observed.connectivity().refusedAt()));
    }

    private boolean follows(@Nullable Instant event) {
        return event != null && event.isAfter(from);
    }

    /** A learner never serves clients. An alarm outlasts a restart, and may need all members to restart before it can be cleared. */
    private static boolean isBack(ClusterState state, ObservedMember member, Instant now) {
        Serving serving = state.serving(member.name(), now);
        return serving.serves()
                || serving.reason() == Serving.Reason.LEARNER
                || (serving.reason() == Serving.Reason.UNHEALTHY
                        && member.status().alarmed()
                        && state.service(now).fails());
    }

    /** Says why it blocks another restart. */
    public String describe() {
        if (host != null) {
            return holdsHost()
                    ? holder + " has reserved the host " + host.name() + " until " + until
                            + ", or until it is released."
                    : holder + " has released the host " + host.name() + ", but " + member
                            + " stays reserved until it serves, at most until " + until + ".";
        }
        return holder + " has reserved the restart of " + member + " until " + until
                + (lastsUntilRelease() ? ", or until it is released." : ", or until it has restarted and serves.");
    }

    /**
     * Whether the pods that appeared since the reservation all serve. Discovery can drop a name before its successor serves or even
     * exists, and a reservation stores no id that would say which of them it is.
     */
    private boolean hasSuccessor(ClusterState state, Instant now) {
        List<ObservedMember> added = state.members().stream()
                .filter(each -> each.config().pod() != null)
                .filter(each -> Objects.requireNonNullElse(each.connectivity().firstScrapeAt(), Instant.MAX)
                        .isAfter(from))
                .toList();
        if (added.isEmpty() || !added.stream().allMatch(each -> isBack(state, each, now))) {
            return false;
        }
        if (added.size() < state.members().size()) {
            return true;
        }
        // To an agent that has started since, every pod is new.
        return state.membership().voters().size() >= state.membership().votes()
                && added.stream().anyMatch(each -> each.signals().get(Signal.START_TIME) > from.toEpochMilli() / 1e3);
    }

    /** The reservation under its JSON field names. */
    public Map<String, Object> fields() {
        Map<String, Object> fields =
                new TreeMap<>(Map.of("member", member, "holder", holder, "until", until.toString()));
        if (host != null) {
            fields.put("host", host.name());
        }
        return fields;
    }
}
