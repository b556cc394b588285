package io.quorumwatch.health.restart;

import io.quorumwatch.bus.Word;
import io.quorumwatch.desk.health.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Whether a member can be restarted now, and why. Missing evidence counts against a restart.
 *
 * @param voters the number of voters, including those that are not configured
 * @param majority how many of them a quorum needs
 * @param remaining how many voters are known to serve and to stay connected to each other during the restart
 * @param failureTolerance how many more voters can fail now
 * @param leads whether the member is the leader, so that its restart causes an election
 * @param blocking the conditions or members behind the reason, sorted
 * @param explanation the reason in one or two sentences
 * @param warnings what a safe restart still interrupts, or what must follow it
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
        List<String> warnings) {

    /** Why a restart is safe or unsafe. */
    public enum Reason implements Word {
        NOT_LOOKED_YET(false, "Not scraped yet: {blocking}."),
        STALE(false, "No fresh scrape or probe result from {blocking}."),
        NOT_CAUGHT_UP(false, "Still starting or catching up: {blocking}."),
        CONDITION_TRUE(false, "Conditions are firing or about to fire: {blocking}."),
        UNKNOWN(false, "Conditions cannot be evaluated: {blocking}."),
        NO_VOTE(true, "{member} does not vote."),
        NO_SINGLE_LEADER(false, "The {term:cluster} does not have exactly one {term:leader}."),
        MAJORITY_AT_RISK(
                false,
                "Without {member}, only {remaining} of {voters} voters are known to be serving and connected to a majority; quorum needs {majority}."),
        ALREADY_DOWN(true, "{member} is not running, so starting it cannot reduce availability."),
        TOLERATED(true, "{remaining} of {voters} voters keep serving; quorum needs {majority}."),
        AMBIGUOUS_ADDRESS(
                false,
                "The address of {blocking} is a load balancer or is shared by two configured members. Give each member its own address."),
        MEMBERSHIP_UNKNOWN(
                false,
                "Cannot confirm which members vote: {blocking} may be learners, or report different member lists. If probes are unavailable, set the committee-size parameter to the number of voters."),
        NOT_SERVING(false, "Not serving clients: {blocking}."),
        CERTIFICATE_EXPIRED(
                false, "The TLS certificate of {blocking} has expired, so a restarted member may be unable to rejoin."),
        PROFILE_CONSTRAINT(false, "The profile does not allow a restart now because of {blocking}."),
        REPAIRS_MEMBER(true, "{member} is not healthy and needs a restart to recover."),
        RESERVED(false, "The restart of {blocking} is reserved.");

        private final boolean safe;
        private final String template;

        Reason(boolean safe, String template) {
            this.safe = safe;
            this.template = template;
        }

        String template() {
            return template;
        }

        boolean isSafe() {
            return safe;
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
        return new RestartCheck(cluster, name, now).advise(notBefore);
    }

    /** This advice, turned into a refusal by another caller's reservation. */
    public RestartAdvice refusedBy(Reservation held) {
        String text = held.holder() + " has reserved the restart of " + held.member() + " until " + held.until()
                + ", or until it has restarted and serves.";
        return new RestartAdvice(
                false,
                Reason.RESERVED,
                voters,
                majority,
                remaining,
                failureTolerance,
                leads,
                List.of(held.member()),
                text,
                List.of());
    }

    /** The explanation followed by the warnings, so that a client that shows only this text misses neither. */
    public String message() {
        return (explanation + " " + String.join(" ", warnings)).strip();
    }

    /** The advice under its JSON field names. */
    public Map<String, Object> fields() {
        return Map.of(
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
                warnings);
    }
}
