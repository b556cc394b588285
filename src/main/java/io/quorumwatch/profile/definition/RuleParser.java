package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.ThresholdRule.Comparison;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the comparisons of a declarative rule and checks what they refer to. */
final class RuleParser {

    private static final Duration DEFAULT_RATE_WINDOW = Duration.ofMinutes(1);
    private static final Duration DEFAULT_COUNT_WINDOW = Duration.ofMinutes(5);
    private static final int MAX_DEPTH = 3;

    private final Set<String> commonSignals;
    private final Set<String> signals;
    private final Set<String> events;
    private final Set<String> limits;
    private final Set<String> roles;
    private final Set<String> groupRoles;

    RuleParser(Layers layers, Set<String> limits, Set<String> roles, Set<String> groupRoles) {
        this.commonSignals = layers.merged("signals").keySet();
        this.signals = new HashSet<>(commonSignals);
        this.signals.addAll(layers.merged("group-signals").keySet());
        this.events = layers.merged("logs").keySet();
        this.limits = limits;
        this.roles = roles;
        this.groupRoles = groupRoles;
    }

    ThresholdRule parse(ProfileNode node) {
        Comparison comparison = comparison(node);
        List<Comparison> guards = new ArrayList<>();
        for (ProfileNode guard : node.get("when").items()) {
            guards.add(guard(guard));
        }
        boolean leaderOnly = node.has("scope") && node.get("scope").oneOf(Map.of("member", false, "leader", true));
        boolean keepFiring = node.get("keep-firing").flag();
        List<String> inputs = new ThresholdRule(comparison, guards, roles, leaderOnly, keepFiring, null).signals();
        Set<String> possible = commonSignals.containsAll(inputs) ? roles : groupRoles;
        Set<String> chosen =
                node.has("roles") ? ProfileFile.roles(node.get("roles").nonEmpty(), possible) : possible;
        ProfileNode success = node.get("recovers-with");
        if (!success.isAbsent()
                && (!comparison.above() || comparison.value().flatten().noneMatch(RuleValue.Rate.class::isInstance))) {
            throw success.invalid("the rule measures no error rate", "a value with a rate, and above");
        }
        return new ThresholdRule(
                comparison, guards, chosen, leaderOnly, keepFiring, success.isAbsent() ? null : signal(success));
    }

    RuleValue.Current signal(ProfileNode name) {
        return new RuleValue.Current(name.oneOf(signals, "signal"));
    }

    private Comparison guard(ProfileNode node) {
        if (!node.isMap()) {
            return new Comparison(signal(node), true, 0, null);
        }
        node.allowOnly("value", "above", "below");
        return comparison(node);
    }

    private Comparison comparison(ProfileNode node) {
        RuleValue value = value(node.get("value"), 0);
        boolean above = node.has("above");
        if (above == node.has("below")) {
            throw node.invalid(above ? "both above and below" : "no threshold", "either above or below");
        }
        ProfileNode threshold = node.get(above ? "above" : "below");
        return Character.isLetter(threshold.text().charAt(0))
                ? new Comparison(value, above, 0, threshold.oneOf(limits, "limit"))
                : new Comparison(value, above, threshold.number(), null);
    }

    private RuleValue value(ProfileNode node, int depth) {
        if (!node.isMap()) {
            return signal(node);
        }
        if (depth >= MAX_DEPTH) {
            throw node.invalid("value is nested too deeply", "at most " + MAX_DEPTH + " levels");
        }
        node.allowOnly("ratio", "difference", "rate", "unchanged", "count", "window");
        List<String> functions =
                node.keys().stream().filter(key -> !key.equals("window")).toList();
        if (functions.size() != 1) {
            throw node.invalid("exactly one of ratio, difference, rate, unchanged and count");
        }
        String function = functions.get(0);
        ProfileNode argument = node.get(function);
        if (!function.equals("rate") && !function.equals("count")) {
            node.allowOnly(function);
        }
        return switch (function) {
            case "rate" -> new RuleValue.Rate(signal(argument), window(node.get("window"), DEFAULT_RATE_WINDOW));
            case "count" ->
                new RuleValue.Count(
                        argument.oneOf(events, "log event"), window(node.get("window"), DEFAULT_COUNT_WINDOW));
            case "unchanged" -> new RuleValue.Unchanged(signal(argument));
            case "ratio" -> new RuleValue.Ratio(operand(argument, 0, depth), operand(argument, 1, depth));
            default -> new RuleValue.Difference(operand(argument, 0, depth), operand(argument, 1, depth));
        };
    }

    private RuleValue operand(ProfileNode list, int index, int depth) {
        if (list.items().size() != 2) {
            throw list.invalid("a list of exactly two values");
        }
        return value(list.items().get(index), depth + 1);
    }

    private static Duration window(ProfileNode node, Duration otherwise) {
        Duration window = node.isAbsent() ? otherwise : node.duration();
        if (window.toSeconds() < 1) {
            throw node.invalid("a duration of at least 1s");
        }
        return window;
    }
}
