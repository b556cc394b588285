package io.quorumwatch.restart;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.Word;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ReportedPeers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member can be restarted now, and why. Missing evidence counts against a restart.
 *
 * <p>The promise: a voter is approved only if the cluster's own counts agree that it is not running, or if the cluster serves and those that remain
 * form a quorum with an eligible leader and the followers that it needs to commit. A restart that an incident recommends needs that quorum
 * too, but the cluster need not serve. Only a repair that the profile declares is exempt. In an outage, a running member is approved only on
 * evidence that it needs the restart. Repairs run one at a time, and none overrides the protection of data.
 *
 * @param voters the number of voters, including those that are not configured
 * @param majority how many of them a quorum needs
 * @param remaining how many voters are known to serve and to stay connected to each other during the restart
 * @param failureTolerance how many more voters can fail now
 * @param leads whether the member is the leader, so that its restart causes an election
 * @param blocking the conditions or members behind the reason, sorted
 * @param explanation the reason in one or two sentences
 * @param warnings what a safe restart still interrupts, or what must follow it
 * @param causesOutage whether the approved restart stops a service that clients still use
 * @param nextStep for a refusal, the step of the cluster's incident, which may be about another fault; null if there is none
 * @param endsByItself whether waiting ends a refusal whose reason alone does not say so
 */
public record RestartAdvice(
        boolean safe,
        Reason reason,
        int voters,
        int majority,
        int remaining,
        long failureTolerance,
        boolean leads,
        List<String> blocking,
        String explanation,
        List<String> warnings,
        boolean causesOutage,
        @Nullable String nextStep,
        boolean endsByItself) {

    /** The warning of an agent that may have missed a reservation. */
    public static final String UNKNOWN_RESERVATIONS =
            "This agent lacks a majority of its fleet, so it cannot tell whether another restart is reserved.";

    /** Why a restart is safe or unsafe. */
    public enum Reason implements Word {
        NOT_LOOKED_YET(false),
        STALE(false),
        NOT_CAUGHT_UP(false),
        CONDITION_TRUE(false),
        UNKNOWN(false),
        NO_VOTE(true),
        NO_SINGLE_LEADER(false),
        MAJORITY_AT_RISK(false),
        ALREADY_DOWN(true),
        TOLERATED(true),
        AMBIGUOUS_ADDRESS(false),
        MEMBERSHIP_UNKNOWN(false),
        NOT_SERVING(false),
        CERTIFICATE_EXPIRED(false),
        PROFILE_CONSTRAINT(false),
        REPAIRS_MEMBER(true),
        RESERVED(false),
        UNSTABLE(false),
        ALREADY_FAILING(true),
        NO_SUCCESSOR(false),
        NEEDED_TO_COMMIT(false),
        SETTING_UNKNOWN(false),
        MAY_BE_RUNNING(false),
        RECOMMENDED(true),
        LAST_SERVING(false),
        DATA_AT_RISK(false),
        RESTART_UNDER_WAY(false);

        private final boolean safe;

        Reason(boolean safe) {
            this.safe = safe;
        }

        boolean isSafe() {
            return safe;
        }

        /** Whether it approves a restart because that ends a fault. */
        public boolean isRepair() {
            return this == REPAIRS_MEMBER || this == RECOMMENDED || this == ALREADY_FAILING;
        }

        @Override
        public String word() {
            return Word.super.word().replace('_', '-');
        }
    }

    public RestartAdvice {
        blocking = List.copyOf(blocking);
        warnings = List.copyOf(warnings);
    }

    /** Advice without an outage or a next step. */
    public RestartAdvice(
            boolean safe,
            Reason reason,
            int voters,
            int majority,
            int remaining,
            long failureTolerance,
            boolean leads,
            List<String> blocking,
            String explanation,
            List<String> warnings) {
        this(
                safe,
                reason,
                voters,
                majority,
                remaining,
                failureTolerance,
                leads,
                blocking,
                explanation,
                warnings,
                false,
                null,
                false);
    }

    /**
     * The advice from scheduled scrapes and probes, as in a replay.
     *
     * @throws IllegalArgumentException if the cluster has no such member
     */
    public static RestartAdvice of(ClusterSnapshot cluster, String name, Instant now) {
        return of(cluster, name, now, Instant.MIN);
    }

    /** The advice from scrapes and probes that started at {@code notBefore} or later; older ones give {@link Reason#STALE}. */
    public static RestartAdvice of(ClusterSnapshot cluster, String name, Instant now, Instant notBefore) {
        return of(cluster, name, now, notBefore, DcsHealth.UNKNOWN);
    }

    /** The same, with the health of the cluster's DCS. The other methods treat it as unknown. */
    public static RestartAdvice of(
            ClusterSnapshot cluster, String name, Instant now, Instant notBefore, DcsHealth dcs) {
        return of(cluster, name, now, notBefore, dcs, null);
    }

    /** The same, with the cluster's open incident, whose situations may permit the restart. */
    public static RestartAdvice of(
            ClusterSnapshot cluster,
            String name,
            Instant now,
            Instant notBefore,
            DcsHealth dcs,
            @Nullable Incident incident) {
        List<Situation> situations = incident == null ? List.of() : Situation.of(incident);
        return new RestartCheck(RestartCase.of(cluster.state(), cluster.verdicts(), situations, name, now), dcs)
                .advise(notBefore);
    }

    static RestartAdvice of(ClusterState state, List<Verdict> verdicts, String name, Instant now) {
        return new RestartCheck(RestartCase.of(state, verdicts, List.of(), name, now), DcsHealth.UNKNOWN)
                .advise(Instant.MIN);
    }

    /**
     * Whether a follower is only behind in its latest scrape, so that the next one may end a refusal. In an application's own group, a
     * follower often learns of a commit only with the leader's next message.
     */
    public static boolean awaitsFollower(ClusterSnapshot cluster, Instant now) {
        ClusterState state = cluster.state();
        RestartConditions conditions = new RestartConditions(state.plan(), cluster.verdicts(), now);
        return ReportedPeers.areRequired(state.plan().catalogue())
                && state.members().stream()
                        .filter(member ->
                                member.up() && state.serving(member.name(), now).serves())
                        .anyMatch(member -> new MemberFitness(state, conditions, member, now).isBehind(member));
    }

    RestartAdvice endingByItself() {
        return new RestartAdvice(
                safe,
                reason,
                voters,
                majority,
                remaining,
                failureTolerance,
                leads,
                blocking,
                explanation,
                warnings,
                causesOutage,
                nextStep,
                true);
    }

    /** This advice from an agent that may have missed a reservation. The start of a member takes nothing from its holder. */
    public RestartAdvice withUnknownReservations() {
        return withWarning(UNKNOWN_RESERVATIONS);
    }

    /** Adds a warning to the approval of a member that may be running. */
    public RestartAdvice withWarning(String warning) {
        if (!safe || reason == Reason.ALREADY_DOWN) {
            return this;
        }
        List<String> all = new ArrayList<>(warnings);
        all.add(warning);
        return new RestartAdvice(
                safe,
                reason,
                voters,
                majority,
                remaining,
                failureTolerance,
                leads,
                blocking,
                explanation,
                all,
                causesOutage,
                nextStep,
                endsByItself);
    }

    /** This advice, turned into a refusal by another caller's reservation. */
    public RestartAdvice refusedBy(Reservation held) {
        return refusedAsReserved(List.of(held.member()), held.describe());
    }

    /** This advice after reservations may have been lost. The start of a member takes nothing from their holders. */
    public RestartAdvice afterLostReservations(String why) {
        return !safe || reason == Reason.ALREADY_DOWN ? this : refusedAsReserved(List.of(), why);
    }

    private RestartAdvice refusedAsReserved(List<String> members, String why) {
        return new RestartAdvice(
                false, Reason.RESERVED, voters, majority, remaining, failureTolerance, leads, members, why, List.of());
    }

    /** The explanation followed by the warnings, so that a client that shows only this text misses nothing. */
    public String message() {
        return (explanation + " " + String.join(" ", warnings)).strip();
    }

    /** The advice under its JSON field names. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "safe",
                safe,
                "reason",
                reason.word(),
                "blocking",
                blocking,
                "failure_tolerance",
                failureTolerance,
                "voters",
                voters,
                "majority",
                majority,
                "remaining",
                remaining,
                "leads",
                leads,
                "message",
                message(),
                "warnings",
                warnings));
        fields.put("causes_outage", causesOutage);
        if (nextStep != null) {
            fields.put("next_step", nextStep);
        }
        return Map.copyOf(fields);
    }
}
