package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code restart-advice} section of a profile, added to those of the profiles that it extends.
 *
 * @param ignored conditions that never block a restart
 * @param settings the name of the setting behind each signal that an approval must not do without
 * @param needsDcs signals of which any above 0 means that another member can take over only through the cluster's DCS
 * @param readsWithoutLeader null if members answer none
 * @param shard the signal whose value members must share to stand in for each other; empty if their roles decide
 * @hidden
 */
public record RestartPolicy(
        Set<String> ignored,
        List<Refusal> refusals,
        List<Repair> repairs,
        List<Warning> warnings,
        Map<Signal, String> settings,
        Set<String> needsDcs,
        @Nullable Reads readsWithoutLeader,
        String shard) {

    /** The value that a signal must exceed: the named limit, which a cluster can override, or else {@code value}. */
    public record Threshold(@Nullable String limit, double value) {

        static final Threshold ZERO = new Threshold(null, 0);

        public double in(WatchPlan plan) {
            return limit == null ? value : plan.limit(limit);
        }
    }

    /**
     * Refuses a restart while a signal is above a threshold.
     *
     * @param anyMember whether the signal counts on any member, instead of only on the one to be restarted
     * @param onlyWithLeader whether it counts only while the cluster has a leader
     * @param protectsData whether it also applies to a stopped member, to every repair and to every pod that the guard reviews
     * @param unless in an outage, it does not apply to a member that the step of one of these causes restarts. An entry
     *     {@code signal.NAME} waives it while the affected members and the leader report that signal
     */
    public record Refusal(
            String signal,
            boolean anyMember,
            boolean onlyWithLeader,
            String message,
            Threshold above,
            boolean protectsData,
            Set<String> unless) {}

    /**
     * Says what a safe restart of a running member interrupts, or what must follow it.
     *
     * @param roles the roles that it applies to; empty for all
     * @param signal if not null, it applies only while this signal of the member is above the threshold
     * @param outage whether the cluster serves no clients while the member is down
     * @param unlessKnown if not null, it does not apply while every responding voter reports this signal
     */
    public record Warning(
            Set<String> roles,
            @Nullable String signal,
            Threshold above,
            String message,
            boolean outage,
            @Nullable String unlessKnown) {}

    /**
     * The reads that a member answers while its cluster has no leader.
     *
     * @param signal above 0 on a member that answers them
     * @param message what its restart would cost
     */
    public record Reads(String signal, String message) {}

    /** A fault that a repair can name without a signal or condition. */
    public enum Fault {
        /** A non-leader has long failed its clients, while the leader serves and has all its entries. */
        FAILING,
        /** The cluster does not serve, and the member presents an expired certificate. It may lead. */
        CERTIFICATE_EXPIRED,
        /** The cluster is down without a leader, and the member is proven to have hung for long. Its log must survive a restart. */
        UNRESPONSIVE,
        /** A degraded member that does not lead still claims to be the elector, while a healthy one has that role. */
        STALE_ELECTOR
    }

    /**
     * Allows a restart without a quorum check, despite the listed conditions. It applies to a non-leader on which the signal is above 0 or
     * a condition fires. While the cluster does not serve, it also applies to the members that the step of the cause restarts.
     *
     * @param refusals what this repair must wait for, in addition to the policy's own refusals
     */
    public record Repair(
            @Nullable String signal,
            Set<String> conditions,
            Set<String> despite,
            @Nullable String cause,
            @Nullable Fault fault,
            List<Refusal> refusals) {}

    public static RestartPolicy of(Catalogue catalogue) {
        return catalogue.section(
                RestartPolicy.class, (layers, plain) -> new RestartPolicyParser(layers, plain).parse(Set.of()));
    }

    /** Whether another member can take over from one with these signals only through the DCS. */
    public boolean needsDcs(Signals signals) {
        return needsDcs.stream().anyMatch(signal -> signals.get(signal) > 0);
    }

    /** Which restarts the condition blocks: those that it declares, unless the profile ignores it. */
    public static WorsenedByRestart worsenedByRestart(Catalogue catalogue, String condition) {
        if (of(catalogue).ignored().contains(condition)) {
            return WorsenedByRestart.NONE;
        }
        return catalogue.condition(condition) == null
                ? WorsenedByRestart.ANY
                : catalogue.entry(condition).worsenedByRestart();
    }

    /** How to correct a voter's loopback address; empty if the profile's member list does not show where peers connect. */
    public static String loopbackCorrection(Catalogue catalogue) {
        return Declarations.of(catalogue).loopbackCorrection();
    }
}
