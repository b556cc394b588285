package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a profile knows of logs.
 *
 * @param lines which lines mean what, in order: the first that fits decides
 * @param fields the names under which events carry what lines say, each with the keys under which lines may say it
 * @param fatalErrors texts that a member logs when it cannot run. A message quotes only such a text, because the rest can hold secrets
 */
public record LogRules(List<LineRule> lines, Map<String, List<String>> fields, List<String> fatalErrors) {

    /** The field that carries the instance a line is about; lines about another are not the cluster's. */
    public static final String INSTANCE = "instance";

    /** The field that carries the group a line is about. */
    public static final String GROUP = "group";

    /** The field that tells which group the committee is. */
    public static final String COMMITTEE_GROUP = "committee-group";

    /** The field that carries another member, or, in {@link EventKind#NODE_UP}, the member itself. */
    public static final String PEER = "peer";

    private static final String AUXILIARY = "auxiliary";

    public LogRules {
        lines = List.copyOf(lines);
        fields = Map.copyOf(fields);
        fatalErrors = List.copyOf(fatalErrors);
    }

    /** Parses the optional sections {@code logs}, {@code log-fields} and {@code fatal-errors}. */
    static LogRules read(Layers layers) {
        List<LineRule> lines = new ArrayList<>();
        layers.errors().forEach(layers.merged("logs"), (name, patterns) -> {
            patterns.checkName(name);
            EventKind kind = EventKind.named(name);
            if (kind == EventKind.LOG_FOLLOWED || kind == EventKind.LOG_LOST) {
                throw patterns.invalid("reserved name", "a different name for the event");
            }
            patterns.nonEmpty().items().forEach(pattern -> lines.add(rule(name, pattern, layers.last("roles"))));
        });
        Map<String, List<String>> fields =
                layers.merged("log-fields", (name, keys) -> keys.nonEmpty().texts());
        if (fields.size() > LogEvent.MOST_FIELDS) {
            throw layers.last("log-fields").invalid(fields.size() + " names", "at most " + LogEvent.MOST_FIELDS);
        }
        return new LogRules(lines, fields, layers.allItems("fatal-errors", LogRules::fatalError));
    }

    private static String fatalError(ProfileNode item) {
        if (item.text().strip().length() < LineRule.SHORTEST) {
            throw item.invalid("at least " + LineRule.SHORTEST + " characters");
        }
        return item.text();
    }

    private static LineRule rule(String name, ProfileNode entry, ProfileNode roles) {
        entry.allowOnly("message", "phrase", "contains", "field", "target", "not-targets", "levels", "not-roles");
        List<LineRule.By> matchers = Arrays.stream(LineRule.By.values())
                .filter(by -> entry.has(by.word()))
                .toList();
        if (matchers.size() != 1) {
            throw entry.invalid("exactly one of message, phrase, contains and field");
        }
        LineRule.By by = matchers.get(0);
        ProfileNode phrase = entry.get(by.word());
        if (by != LineRule.By.CONTAINS && phrase.text().length() < LineRule.SHORTEST) {
            throw phrase.invalid("at least " + LineRule.SHORTEST + " characters");
        }
        return new LineRule(
                EventKind.named(name),
                by,
                phrase.text(),
                entry.get("target").optionalText(),
                entry.get("not-targets").texts(),
                name,
                levels(entry.get("levels")),
                excludedRoles(entry.get("not-roles"), roles));
    }

    /** An inherited pattern cannot know the names of the roles, so {@code auxiliary} stands for all such roles. */
    private static Set<String> excludedRoles(ProfileNode list, ProfileNode roles) {
        Set<String> excluded = new HashSet<>();
        for (ProfileNode role : list.items()) {
            if (role.text().equals(AUXILIARY)) {
                excluded.addAll(roles.get(AUXILIARY).texts());
            } else {
                excluded.add(role.oneOf(Set.copyOf(roles.get("all").texts()), "role"));
            }
        }
        return excluded;
    }

    private static List<String> levels(ProfileNode node) {
        List<String> known = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR");
        if (!known.containsAll(node.texts())) {
            throw node.invalid("any of " + String.join(", ", known));
        }
        return node.texts();
    }
}
