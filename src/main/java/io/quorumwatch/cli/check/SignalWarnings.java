package io.quorumwatch.cli.check;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.NamedSignal;
import io.quorumwatch.profile.definition.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds conditions that a custom profile leaves on although it lacks their signal, which is often a misspelt name. */
final class SignalWarnings {

    private static final Pattern LOOKS_LIKE_A_PATTERN = Pattern.compile("/\\*/|\\{\\w+}");

    private SignalWarnings() {}

    static List<ConfigWarning> of(AgentConfig config) {
        return config.clusters().stream()
                .filter(cluster -> cluster.userProfile() != null)
                .flatMap(cluster -> of(Profiles.load().profile(cluster), cluster).stream())
                .distinct()
                .toList();
    }

    static List<ConfigWarning> of(Profile profile, ClusterConfig cluster) {
        // A profile with Java code is a built-in one plus additions, and may evaluate a condition from other inputs.
        if (profile.deriver() != null) {
            return List.of();
        }
        WatchPlan plan = profile.plan(cluster);
        List<ConfigWarning> warnings = new ArrayList<>();
        plan.catalogue().undefinedSignals().forEach((signal, conditions) -> {
            List<String> enabled = conditions.stream()
                    .filter(key -> plan.timing(plan.catalogue().require(key)) != null)
                    .filter(key -> !isSuppliedByPeers(profile, signal, key))
                    .toList();
            if (!enabled.isEmpty()) {
                warnings.add(new ConfigWarning(
                        "profile " + profile.name() + ": signals." + signal,
                        "undefined_signal",
                        "not defined, so " + String.join(", ", enabled) + " cannot be evaluated; "
                                + advice(profile, signal, enabled)));
            }
        });
        profile.json().sources().values().stream()
                .filter(source -> LOOKS_LIKE_A_PATTERN
                        .matcher(source.field().pointer() + "/" + source.field().constants())
                        .find())
                .forEach(
                        source -> warnings.add(
                                new ConfigWarning(
                                        "profile " + profile.name() + ": " + source.name(),
                                        "literal_text",
                                        "* and {name} are taken literally here; use a query to search a list or to compare two fields")));
        return warnings;
    }

    private static boolean isSuppliedByPeers(Profile profile, String signal, String condition) {
        return signal.equals(Signal.COMMIT_INDEX.word())
                && condition.equals(Condition.MEMBER_LAGGING.key())
                && profile.json().peers().stream()
                        .anyMatch(table -> table.rows().hasIndex());
    }

    private static String advice(Profile profile, String signal, List<String> conditions) {
        return profile.namedSignals().stream()
                .map(NamedSignal::name)
                .filter(name -> signal.equals(ProfileFiles.suggest(name, List.of(signal))))
                .findFirst()
                .map(name -> "did you mean \"" + signal + "\" instead of \"" + name + "\"?")
                .orElse("define it, or set conditions: {" + String.join(": off, ", conditions) + ": off}");
    }
}
