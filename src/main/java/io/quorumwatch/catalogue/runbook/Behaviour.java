package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Word;

/** How the core treats a condition, cause or signal that a profile lists under {@code behaviours}. */
public enum Behaviour implements Word {
    /** It can fire for days, so a fault beside it resolves on its own. */
    CHORE(Target.FINDING),
    /** It says no more than that a member is away, as in any restart. */
    ABSENCE(Target.FINDING),
    /** It fires on every member that has just started. */
    FOLLOWS_START(Target.CONDITION),
    /** It fires on a replica that is delayed on purpose or fed from an archive, which may never be promoted. */
    FOLLOWS_DELAY(Target.CONDITION),
    /** A second leader can have started a cluster of its own, so that being the later one means nothing. */
    SEPARATE_CLUSTER(Target.CONDITION),
    /** Two sides accept writes, and whichever of them stops is fenced. */
    TWO_LEADERS(Target.FINDING),
    /** A member leads without the data. */
    LEADS_WITHOUT_DATA(Target.FINDING),
    /** A member has restarted as a new cluster. */
    NEW_CLUSTER(Target.FINDING),
    /** A member cannot reach the store of the leader lock. */
    DCS_LOST(Target.FINDING),
    /** No replica may be promoted. */
    NO_CANDIDATE(Target.FINDING),
    /** Its step only examines what was observed, so it is shown without a proof. */
    OBSERVATION(Target.FINDING),
    /** Reported when the cluster's store is down. */
    DCS_OUTAGE(Target.CAUSE),
    /** Reported when a client check finds no space left. */
    NO_SPACE(Target.CAUSE),
    /** Reported for timeouts and server errors where an external store elects the leader. */
    STORAGE_ERROR(Target.CAUSE),
    /** Reported when a member denies, redirects or rejects the request for its metrics. */
    METRICS_WITHHELD(Target.CAUSE),
    /** Reported when a follower hears its leader, but gets no entries. */
    HEARTBEATS_ONLY(Target.CAUSE),
    /** While it is above 0, a member cannot stand in for one on which it is 0. */
    UNCHECKED_DATA(Target.SIGNAL);

    /** What a profile may list. */
    enum Target {
        CONDITION,
        CAUSE,
        /** A cause, or a condition, which can be its own cause. */
        FINDING,
        SIGNAL
    }

    private final Target target;

    Behaviour(Target target) {
        this.target = target;
    }

    Target target() {
        return target;
    }

    @Override
    public String word() {
        return Word.super.word().replace('_', '-');
    }
}
