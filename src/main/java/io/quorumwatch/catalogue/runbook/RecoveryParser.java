package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Control;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Data;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Group;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Precondition;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the shared steps with the {@code recovery} sections of a profile. A later file replaces entries with the same key. */
final class RecoveryParser {

    private static final ProfileNode SHARED = RunbookParser.resource("generic-recovery.yaml");
    private static final List<String> OF_CLUSTER = List.of(
            "cluster", "voters", "highest-position", "highest-survivor", "peers-json", "term:member", "term:members");
    private static final List<String> OF_MEMBER = List.of("name", "id", "address", "url", "position");

    /** Bounds a plan whose sequences name each other many times. */
    private static final int MAX_STEPS = 500;

    private final Catalogue catalogue;
    private final Layers sections;
    private final Map<String, ProfileNode> steps;
    private final Map<String, String> values;
    private final Set<String> enclosing = new HashSet<>();
    private int parsedSteps;

    RecoveryParser(Layers layers, Catalogue catalogue) {
        this.catalogue = catalogue;
        sections = layers.over(SHARED).section("recovery", "data", "values", "variables", "steps", "plans");
        steps = sections.merged("steps");
        values = sections.merged("values", (key, node) -> node.text().strip());
    }

    RecoveryBook parse() {
        sections.all("plans")
                .forEach(section -> sections.errors()
                        .check(() -> section.allowOnly(
                                Stream.of(Loss.values()).map(Loss::word).toArray(String[]::new))));
        Map<String, ProfileNode> declared = sections.merged("plans");
        Map<Loss, Plan> plans = new EnumMap<>(Loss.class);
        for (Loss loss : Loss.values()) {
            ProfileNode node = declared.get(loss.word());
            if (node != null && !node.isAbsent()) {
                enclosing.clear();
                sections.errors().attempt(() -> plan(node)).ifPresent(plan -> plans.put(loss, plan));
            }
        }
        return new RecoveryBook(
                data(sections.last("data")),
                Collections.unmodifiableMap(plans),
                values,
                sections.merged("variables", (key, node) -> node.text().strip()));
    }

    private static Map<String, String> texts(Map<String, ProfileNode> entries) {
        Map<String, String> texts = new LinkedHashMap<>();
        entries.forEach((key, node) -> texts.put(key, node.text().strip()));
        return Collections.unmodifiableMap(texts);
    }

    private Data data(ProfileNode node) {
        node.allowOnly(
                "position",
                "name",
                "unit",
                "never-falls",
                "history",
                "present",
                "lock",
                "minority-leads",
                "identity-is-id",
                "opaque-identity",
                "scrapes-client-url");
        return new Data(
                node.get("position").items().stream().map(this::signal).toList(),
                node.has("name") ? node.get("name").text() : "position",
                node.get("unit").optionalText(),
                node.get("never-falls").flag(),
                node.has("history") ? signal(node.get("history")) : null,
                node.has("present") ? signal(node.get("present")) : null,
                node.has("lock") ? signal(node.get("lock")) : null,
                node.get("minority-leads").flag(),
                node.get("identity-is-id").flag(),
                node.get("opaque-identity").flag(),
                node.get("scrapes-client-url").flag());
    }

    private String signal(ProfileNode node) {
        if (!catalogue.hasSignal(node.text())) {
            throw node.invalid("a signal that this profile defines or inherits");
        }
        return node.text();
    }

    private Plan plan(ProfileNode node) {
        node.allowOnly("summary", "by-election", "max-survivors", "untested", "preconditions", "links", "steps");
        String summary = template(node.get("summary"), false);
        List<Step> sequence = sequence(node.get("steps"), false);
        return new Plan(
                summary,
                node.get("by-election").flag(),
                node.has("max-survivors")
                        ? (int) Math.min(node.get("max-survivors").wholeNumber(), Integer.MAX_VALUE)
                        : Integer.MAX_VALUE,
                untested(node.get("untested")),
                preconditions(node.get("preconditions"), sequence),
                texts(node.get("links").entries()),
                sequence);
    }

    /** A check is one of the plan's own steps, so a profile that replaces a nested step still inherits a valid plan. */
    private static Map<Precondition, String> preconditions(ProfileNode node, List<Step> sequence) {
        node.allowOnly(Stream.of(Precondition.values()).map(Precondition::word).toArray(String[]::new));
        Map<Precondition, String> proofs = new EnumMap<>(Precondition.class);
        for (Precondition precondition : Precondition.values()) {
            if (node.has(precondition.word())) {
                Set<String> allowed = new LinkedHashSet<>();
                if (precondition != Precondition.DATA) {
                    allowed.add(Plan.MEMBER_LIST);
                }
                sequence.forEach(step -> allowed.add(step.key()));
                proofs.put(precondition, node.get(precondition.word()).oneOf(allowed, "proof"));
            }
        }
        return Collections.unmodifiableMap(proofs);
    }

    private Map<String, String> untested(ProfileNode node) {
        node.entries().forEach((key, reason) -> {
            if (!key.equals(Plan.SEVERAL_ADDRESSES) && !catalogue.hasSignal(key)) {
                throw reason.invalid("the key " + key, "a signal that this profile defines or inherits");
            }
        });
        return texts(node.entries());
    }

    private List<Step> sequence(ProfileNode names, boolean hasMember) {
        List<Step> sequence = new ArrayList<>();
        for (ProfileNode name : names.items()) {
            String key = name.oneOf(steps.keySet(), "step");
            if (!enclosing.add(key) || ++parsedSteps > MAX_STEPS) {
                throw name.invalid("steps that do not contain themselves, and at most " + MAX_STEPS + " in all");
            }
            // The variants of a step, named KEY--VARIANT, share its key in a plan.
            sequence.add(step(key.replaceFirst("--.+", ""), steps.getOrDefault(key, name), hasMember));
            enclosing.remove(key);
        }
        return List.copyOf(sequence);
    }

    private Step step(String key, ProfileNode node, boolean hasMember) {
        boolean isSequence = node.keys().contains("steps");
        if (isSequence) {
            node.allowOnly("for", "if", "unless", "steps");
        } else {
            node.allowOnly("on", "if", "unless", "text", "do", "run", "otherwise", "repeat", "at-source");
        }
        Group group = group(node.get(isSequence ? "for" : "on"), hasMember);
        boolean bound = hasMember || group != null;
        if (!bound && (node.has("if") || node.has("unless") || node.has("do"))) {
            throw node.invalid("no member", "on or for, which if, unless and do apply to");
        }
        if (node.has("otherwise") && !node.has("run")) {
            throw node.invalid("no command", "run, which otherwise applies to");
        }
        return new Step(
                key,
                group == null && hasMember ? Group.MEMBER : group,
                conditions(node.get("if")),
                conditions(node.get("unless")),
                isSequence ? "" : template(node.get("text"), bound),
                node.has("do") ? node.get("do").oneOf(List.of(Control.values()), Control.START) : null,
                node.has("run") ? template(node.get("run"), bound) : null,
                node.has("otherwise") ? template(node.get("otherwise"), bound) : null,
                node.get("repeat").flag(),
                node.get("at-source").flag(),
                sequence(node.get("steps"), bound));
    }

    private static @Nullable Group group(ProfileNode node, boolean hasMember) {
        List<Group> allowed = Stream.of(Group.values())
                .filter(group -> hasMember || group != Group.MEMBER)
                .toList();
        return node.isAbsent() ? null : node.oneOf(allowed, Group.MEMBER);
    }

    private List<String> conditions(ProfileNode list) {
        return list.items().stream()
                .map(item -> List.of(Step.LISTED, Step.SOURCE_HAS_ALL, Step.UNCONFIGURED)
                                .contains(item.text())
                        ? item.text()
                        : signal(item))
                .toList();
    }

    private String template(ProfileNode node, boolean hasMember) {
        Set<String> known = new HashSet<>(OF_CLUSTER);
        known.addAll(values.keySet());
        known.addAll(List.of("source", "lost", "survivors", "members", Step.UNCONFIGURED));
        OF_MEMBER.forEach(name -> known.add("source." + name));
        if (hasMember) {
            known.add("member");
            known.addAll(OF_MEMBER);
        }
        String template = node.text().strip();
        StepTemplate.PLACEHOLDER.matcher(template).results().forEach(match -> {
            if (!known.contains(match.group(1))) {
                throw node.unknown("placeholder", match.group(1), known);
            }
        });
        return template;
    }
}
