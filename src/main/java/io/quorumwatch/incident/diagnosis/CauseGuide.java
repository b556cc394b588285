package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Texts;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The remedies of a profile, worded for any member, for the generated runbook. */
public final class CauseGuide {

    private static final Map<String, String> CASES = Texts.load("runbook/cases.yaml");

    private CauseGuide() {}

    /** What is true when this is the cause. */
    public static String summary(WatchPlan plan, CauseSpec cause) {
        return example(plan).render(cause.key(), cause.summary());
    }

    /** The remedy of a cause or condition with all its variants, each labelled with when it applies; empty if it has none. */
    public static List<String> steps(WatchPlan plan, String key) {
        List<String> steps = new ArrayList<>();
        Runbook.of(plan.catalogue()).remedies().forEach((name, alternatives) -> {
            if (name.equals(key) || (name.startsWith(key + ".") && !name.endsWith(Runbook.FIRST))) {
                String variant = name.equals(key) ? "" : name.substring(key.length() + 1);
                List<Remedy> reachable = whenProven(alternatives);
                for (Remedy remedy : reachable) {
                    steps.add(label(variant, remedy, reachable.size() > 1)
                            + example(plan).render(name, remedy.template()));
                }
            }
        });
        return steps;
    }

    /** The keys of the causes that can account for an enabled condition. */
    public static List<String> causes(WatchPlan plan) {
        Set<String> enabled = plan.enabled().stream().map(ConditionSpec::key).collect(Collectors.toSet());
        boolean directed =
                plan.catalogue().has("directed-links") || plan.catalogue().topology() == Topology.LEADER;
        return Runbook.of(plan.catalogue()).causes().stream()
                .filter(cause ->
                        !Collections.disjoint(enabled, cause.when().isEmpty() ? cause.explains() : cause.when()))
                .map(CauseSpec::key)
                .filter(key -> directed || !key.equals(Cause.LINK_ONE_WAY))
                .toList();
    }

    /** The keys of the remedies for a condition: its own, or else those of the causes that it proves. */
    public static List<String> remediesOf(WatchPlan plan, String condition) {
        Runbook runbook = Runbook.of(plan.catalogue());
        Stream<String> proven = runbook.causes().stream()
                .filter(cause ->
                        cause.when().contains(condition) && !runbook.remedies().containsKey(condition))
                .map(CauseSpec::key);
        return Stream.concat(Stream.of(condition), proven).distinct().toList();
    }

    /**
     * What to do about a condition without knowing anything else. That is its first step, or else as much of its remedy as is safe whatever
     * the evidence, or else the step for an unknown cause.
     */
    public static String firstStep(WatchPlan plan, String condition) {
        Map<String, List<Remedy>> remedies = Runbook.of(plan.catalogue()).remedies();
        String key = Stream.concat(Stream.of(condition + Runbook.FIRST), remediesOf(plan, condition).stream())
                .filter(remedies::containsKey)
                .findFirst()
                .orElse(condition);
        List<Remedy> alternatives = whenProven(remedies.getOrDefault(key, List.of()));
        boolean warnsOfRestarts = !key.endsWith(Runbook.FIRST) && remedies.containsKey(Runbook.RESTART_WARNING);
        Remedy safe = alternatives.size() == 1
                        && !(warnsOfRestarts && alternatives.get(0).mayRestart())
                ? alternatives.get(0)
                : safeBeginning(alternatives, condition);
        Remedy step = safe != null
                ? safe
                : Objects.requireNonNull(remedies.get(Cause.UNKNOWN)).get(0).firstStep();
        return example(plan).render(key, step.template());
    }

    /** Begins the alternative that needs no other evidence. If an earlier one may apply instead, it must change nothing. */
    private static @Nullable Remedy safeBeginning(List<Remedy> alternatives, String condition) {
        for (Remedy each : alternatives) {
            if (each.unless().isEmpty() && each.requires().stream().allMatch(condition::equals)) {
                Remedy first = each.firstStep();
                boolean safe = each.equals(alternatives.get(0)) || first.onlyInspects();
                boolean quotesEvidence = first.template().contains("{detail.");
                return safe && !quotesEvidence && !first.destructive() && !first.mayRestart() ? first : null;
            }
        }
        return null;
    }

    /** A plan with the default thresholds, for a cluster of one member with this name. */
    public static WatchPlan examplePlan(Catalogue catalogue, String cluster) {
        Duration interval = Duration.ofSeconds(1);
        MemberConfig member = new MemberConfig("member", "member", null, MemberConfig.Access.PLAIN, null);
        return WatchPlan.of(
                new ClusterConfig(
                        cluster,
                        "PROFILE",
                        interval,
                        interval,
                        false,
                        Parameters.NONE,
                        Map.of(),
                        List.of(member),
                        null),
                Set.of(member.role()),
                catalogue.thresholds());
    }

    /** Only a guess gets to the alternatives behind an unconditional one. */
    private static List<Remedy> whenProven(List<Remedy> alternatives) {
        int conditional =
                (int) alternatives.stream().takeWhile(Remedy::isConditional).count();
        return alternatives.subList(0, Math.min(alternatives.size(), conditional + 1));
    }

    private static StepTemplate example(WatchPlan plan) {
        return new StepTemplate(plan, null, null, Map.of());
    }

    private static String label(String variant, Remedy remedy, boolean oneOfSeveral) {
        List<String> cases = new ArrayList<>();
        if (!variant.isEmpty() && !Runbook.NOTE.equals("." + variant)) {
            cases.add(CASES.getOrDefault("." + variant, "the evidence says \"" + variant.replace('-', ' ') + "\""));
        }
        remedy.requires().forEach(precondition -> cases.add(describe(precondition)));
        List<String> parts = new ArrayList<>();
        if (!cases.isEmpty()) {
            parts.add((remedy.destructive() ? "destructive, so only if " : "if ") + String.join(" and ", cases));
        }
        if (!remedy.unless().isEmpty()) {
            parts.add("unless " + describeAny(remedy.unless()));
        }
        if (oneOfSeveral && !remedy.isConditional()) {
            parts.add(parts.isEmpty() ? "otherwise" : "in any other case");
        }
        String label = String.join(", ", parts);
        return label.isEmpty() ? "" : "*" + Character.toUpperCase(label.charAt(0)) + label.substring(1) + ":* ";
    }

    /** Consecutive conditions share one verb. */
    private static String describeAny(List<String> preconditions) {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < preconditions.size(); i++) {
            String each = preconditions.get(i);
            boolean sharesVerb =
                    isCondition(each) && i + 1 < preconditions.size() && isCondition(preconditions.get(i + 1));
            parts.add(sharesVerb ? "`" + each + "`" : describe(each));
        }
        return String.join(" or ", parts);
    }

    private static boolean isCondition(String precondition) {
        return !precondition.equals(Remedy.HEALTHY_MAJORITY)
                && Stream.of("detail.", "member.", "role=").noneMatch(precondition::startsWith);
    }

    private static String describe(String precondition) {
        if (precondition.equals(Remedy.HEALTHY_MAJORITY)) {
            return "a healthy majority of other members holds the data";
        }
        if (precondition.startsWith("detail.")) {
            String[] detail = precondition.substring("detail.".length()).split("=", 2);
            String value = detail.length == 1 || detail[1].equals("true") ? "" : ": " + detail[1];
            return CASES.getOrDefault(
                    detail[0] + value, "the evidence says \"" + detail[0].replace('_', ' ') + value + "\"");
        }
        if (precondition.startsWith("member.")) {
            return "the member has `" + precondition.substring("member.".length()) + "`";
        }
        return precondition.startsWith("role=")
                ? "the role is " + precondition.substring("role=".length())
                : "`" + precondition + "` is active";
    }
}
