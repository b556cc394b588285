package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

    private static final List<Signal> SETTINGS =
            List.of(Signal.CAN_LEAD, Signal.CONFIRMATIONS_NEEDED, Signal.CAN_CONFIRM, Signal.FOLLOWERS);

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
        /** The cluster has had no leader since about when the member restarted, although all voters respond. Its log must survive a restart. */
        MISCONFIGURED,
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

    /** Returns the profile's policy, or throws the profile's usual error if the section is invalid. */
    public static RestartPolicy of(Catalogue catalogue) {
        return catalogue.parsed(RestartPolicy.class, RestartPolicy::parse);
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

    /** Throws the profile's usual error if a warning names a role that the profile does not have. */
    public static void validateRoles(ProfileNode file, Collection<String> roles) {
        for (ProfileNode item : file.get("restart-advice").get("warn").items()) {
            for (String role : item.get("roles").texts()) {
                if (!roles.contains(role)) {
                    throw item.get("roles").unknown("role", role, roles);
                }
            }
        }
    }

    private static RestartPolicy parse(Catalogue catalogue) {
        Set<String> ignored = new HashSet<>();
        Set<String> needsDcs = new HashSet<>();
        List<Refusal> refusals = new ArrayList<>();
        List<Repair> repairs = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        Map<Signal, String> settings = new EnumMap<>(Signal.class);
        Reads reads = null;
        String shard = "";
        for (ProfileNode file : catalogue.runbook()) {
            ProfileNode section = file.get("restart-advice");
            section.allowOnly(
                    "ignore",
                    "refuse",
                    "repair",
                    "warn",
                    "settings",
                    "needs-dcs",
                    "reads-without-leader",
                    "shard",
                    "full-database",
                    "loopback-address",
                    "dropout-wait",
                    "pause-writes-for-start");
            shard = section.has("shard") ? signal(section.get("shard"), catalogue) : shard;
            if (section.has("reads-without-leader")) {
                reads = reads(section.get("reads-without-leader"), catalogue);
            }
            section.get("needs-dcs").items().forEach(item -> needsDcs.add(signal(item, catalogue)));
            ProfileNode named = section.get("settings");
            named.allowOnly(SETTINGS.stream().map(Signal::word).toArray(String[]::new));
            for (Signal signal : SETTINGS) {
                if (named.has(signal.word())) {
                    if (!catalogue.hasSignal(signal.word())) {
                        throw named.invalid(signal.word(), "signals of this profile");
                    }
                    settings.put(signal, named.get(signal.word()).text());
                }
            }
            ignored.addAll(conditions(section.get("ignore"), catalogue));
            refusals.addAll(refusals(section.get("refuse"), catalogue));
            for (ProfileNode item : section.get("warn").items()) {
                item.allowOnly("roles", "signal", "above", "message", "outage", "unless-known");
                warnings.add(new Warning(
                        item.has("roles")
                                ? Set.copyOf(item.get("roles").nonEmpty().texts())
                                : Set.of(),
                        item.has("signal") || item.has("above") ? signal(item.get("signal"), catalogue) : null,
                        threshold(item.get("above"), catalogue),
                        item.get("message").text(),
                        item.has("outage") && item.get("outage").flag(),
                        item.has("unless-known") ? signal(item.get("unless-known"), catalogue) : null));
            }
            section.get("repair").items().forEach(item -> repairs.add(repair(item, catalogue)));
            validateDeclarations(section, catalogue);
        }
        return new RestartPolicy(
                Set.copyOf(ignored),
                List.copyOf(refusals),
                List.copyOf(repairs),
                List.copyOf(warnings),
                Map.copyOf(settings),
                Set.copyOf(needsDcs),
                reads,
                shard);
    }

    /** What {@link Declarations} reads must fail when the profile loads, and not in a refusal. */
    private static void validateDeclarations(ProfileNode section, Catalogue catalogue) {
        var unusedText = section.get("loopback-address").optionalText();
        unusedText = section.get("full-database").optionalText();
        var unusedWait = section.get("dropout-wait").optionalDuration();
        if (section.has("pause-writes-for-start")) {
            var unusedPause = reads(section.get("pause-writes-for-start"), catalogue);
        }
    }

    private static Reads reads(ProfileNode node, Catalogue catalogue) {
        node.allowOnly("signal", "message");
        return new Reads(
                signal(node.get("signal"), catalogue), node.get("message").text());
    }

    private static List<Refusal> refusals(ProfileNode list, Catalogue catalogue) {
        List<Refusal> refusals = new ArrayList<>();
        for (ProfileNode item : list.items()) {
            item.allowOnly("signal", "above", "of", "only-with-leader", "protects-data", "unless", "message");
            refusals.add(new Refusal(
                    signal(item.get("signal"), catalogue),
                    item.has("of") && item.get("of").oneOf(Map.of("member", false, "any", true)),
                    item.has("only-with-leader") && item.get("only-with-leader").flag(),
                    item.get("message").text(),
                    threshold(item.get("above"), catalogue),
                    item.has("protects-data") && item.get("protects-data").flag(),
                    item.get("unless").items().stream()
                            .map(entry -> waiver(entry, catalogue))
                            .collect(Collectors.toUnmodifiableSet())));
        }
        return List.copyOf(refusals);
    }

    private static Repair repair(ProfileNode item, Catalogue catalogue) {
        item.allowOnly("signal", "conditions", "cause", "fault", "despite", "refuse");
        Set<String> repaired = conditions(item.get("conditions"), catalogue);
        boolean needsSignal = repaired.isEmpty() && !item.has("cause") && !item.has("fault");
        return new Repair(
                item.has("signal") || needsSignal ? signal(item.get("signal"), catalogue) : null,
                repaired,
                conditions(item.get("despite"), catalogue),
                item.has("cause") ? cause(item.get("cause"), catalogue) : null,
                item.has("fault")
                        ? item.get("fault")
                                .oneOf(Map.of(
                                        "failing",
                                        Fault.FAILING,
                                        "certificate-expired",
                                        Fault.CERTIFICATE_EXPIRED,
                                        "unresponsive",
                                        Fault.UNRESPONSIVE,
                                        "misconfigured",
                                        Fault.MISCONFIGURED,
                                        "stale-elector",
                                        Fault.STALE_ELECTOR))
                        : null,
                refusals(item.get("refuse"), catalogue));
    }

    private static Threshold threshold(ProfileNode node, Catalogue catalogue) {
        if (node.isAbsent()) {
            return Threshold.ZERO;
        }
        String text = node.text();
        if (Limit.ofKey(text) != null || catalogue.declaredLimits().contains(text)) {
            return new Threshold(text, 0);
        }
        if (Character.isLetter(text.charAt(0))) {
            throw node.invalid("a number, or a limit of this profile");
        }
        return new Threshold(null, node.number());
    }

    /** A misspelled signal would silently disable a safety check. */
    private static String signal(ProfileNode node, Catalogue catalogue) {
        if (!catalogue.hasSignal(node.text())) {
            throw node.invalid("a signal of this profile");
        }
        return node.text();
    }

    private static String waiver(ProfileNode node, Catalogue catalogue) {
        String prefix = "signal.";
        if (!node.text().startsWith(prefix)) {
            return cause(node, catalogue);
        }
        if (!catalogue.hasSignal(node.text().substring(prefix.length()))) {
            throw node.invalid("a signal of this profile");
        }
        return node.text();
    }

    private static String cause(ProfileNode node, Catalogue catalogue) {
        if (catalogue.runbook().stream().noneMatch(file -> file.get("causes").has(node.text()))) {
            throw node.invalid("a cause that this profile declares");
        }
        return node.text();
    }

    private static Set<String> conditions(ProfileNode node, Catalogue catalogue) {
        for (String key : node.texts()) {
            if (catalogue.condition(key) == null) {
                throw node.invalid("conditions of this profile, which has no '" + key + "'");
            }
        }
        return Set.copyOf(node.texts());
    }
}
