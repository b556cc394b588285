package io.quorumwatch.catalogue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code restart-advice} section of a profile, added to those of the profiles that it extends.
 *
 * @param ignored conditions that never block a restart
 */
public record RestartPolicy(Set<String> ignored, List<Refusal> refusals, List<Repair> repairs) {

    /**
     * Refuses a restart while a signal is above 0.
     *
     * @param anyMember whether the signal counts on any member, instead of only on the one to be restarted
     * @param onlyWithLeader whether it counts only while the cluster has a leader
     */
    public record Refusal(String signal, boolean anyMember, boolean onlyWithLeader, String message) {}

    /** Allows restarting a non-leader on which a signal is above 0 or a condition fires, despite the listed conditions. */
    public record Repair(@Nullable String signal, Set<String> conditions, Set<String> despite) {}

    /** Returns the profile's policy, or throws the profile's usual error if the section is invalid. */
    public static RestartPolicy of(Catalogue catalogue) {
        return catalogue.parsed(RestartPolicy.class, RestartPolicy::parse);
    }

    private static RestartPolicy parse(Catalogue catalogue) {
        Set<String> ignored = new HashSet<>();
        List<Refusal> refusals = new ArrayList<>();
        List<Repair> repairs = new ArrayList<>();
        for (ProfileNode file : catalogue.runbook()) {
            ProfileNode section = file.get("restart-advice");
            section.allowOnly("ignore", "refuse", "repair");
            ignored.addAll(conditions(section.get("ignore"), catalogue));
            for (ProfileNode item : section.get("refuse").items()) {
                item.allowOnly("signal", "of", "only-with-leader", "message");
                refusals.add(new Refusal(
                        signal(item.get("signal"), catalogue),
                        item.has("of") && item.get("of").oneOf(Map.of("member", false, "any", true)),
                        item.has("only-with-leader")
                                && item.get("only-with-leader").flag(),
                        item.get("message").text()));
            }
            for (ProfileNode item : section.get("repair").items()) {
                item.allowOnly("signal", "conditions", "despite");
                Set<String> repaired = conditions(item.get("conditions"), catalogue);
                String signal = item.has("signal") || repaired.isEmpty() ? signal(item.get("signal"), catalogue) : null;
                repairs.add(new Repair(signal, repaired, conditions(item.get("despite"), catalogue)));
            }
        }
        return new RestartPolicy(Set.copyOf(ignored), List.copyOf(refusals), List.copyOf(repairs));
    }

    /** A misspelled signal would silently disable a safety check. */
    private static String signal(ProfileNode node, Catalogue catalogue) {
        if (!catalogue.hasSignal(node.text())) {
            throw node.invalid("a signal of this profile");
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
