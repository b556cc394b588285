package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges the generic runbook, the rules of a profile and its runbook sections, base profile first. */
final class RunbookParser {

    private static final ProfileNode GENERIC_FILE = resource("generic-runbook.yaml");

    static final Set<String> GENERIC_CAUSES =
            Set.copyOf(GENERIC_FILE.get("causes").keys());
    private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9_-]{0,63}");

    private final Catalogue catalogue;
    private final Set<String> conditions;
    private final Map<String, Set<String>> groups = new HashMap<>();
    private final Map<String, Set<String>> groupRoles = new HashMap<>();
    private final Map<String, CauseSpec> causes = new HashMap<>();
    private final List<String> order = new ArrayList<>();
    private final Map<String, List<Remedy>> remedies = new HashMap<>();
    private final Set<String> customRemedies = new HashSet<>();

    /** Where each rule got its remedy. */
    private final Map<String, RuleSource> ruleSources = new HashMap<>();

    private record RuleSource(RemedyParser parser, ProfileNode node) {
        Remedy remedy(String text) {
            return parser.withFirstStep(parser.plain(text), node);
        }
    }

    RunbookParser(Catalogue catalogue) {
        this.catalogue = catalogue;
        conditions = catalogue.conditions().stream().map(ConditionSpec::key).collect(Collectors.toSet());
    }

    Runbook parse(Layers profile) {
        Layers layers = profile.over(GENERIC_FILE);
        ProfileErrors errors = layers.errors();
        layers.all("symptoms").forEach(section -> layers.forEach(section, this::addGroup));
        for (ProfileNode file : layers.files()) {
            RemedyParser parser = new RemedyParser(
                    catalogue,
                    errors.attempt(() -> Restarts.declaredBy(file, Restarts.UNDECLARED))
                            .orElse(Restarts.UNDECLARED));
            layers.forEach(file.get("causes"), (key, node) -> addCause(key, node, parser));
            layers.forEach(file.get("remedies"), (key, node) -> addRemedy(key, node, parser));
            for (String section : List.of("conditions", "rules")) {
                layers.forEach(file.get(section), (key, node) -> {
                    if (node.isMap() && node.has("remedy")) {
                        ruleSources.put(key, new RuleSource(parser, node));
                    }
                });
            }
        }
        catalogue.conditions().stream()
                .filter(condition -> !condition.isRegistered())
                .forEach(condition -> errors.check(() -> addRule(catalogue.entry(condition.key()))));
        layers.all("causes")
                .forEach(section -> layers.forEach(section, (key, node) -> {
                    if (!remedies.containsKey(key) && !errors.hasFailed(key)) {
                        throw node.get("remedy").invalid("the next step for this cause");
                    }
                }));
        Map<String, Set<String>> shared = new HashMap<>();
        groups.forEach((group, members) ->
                members.forEach(condition -> shared.computeIfAbsent(condition, key -> new HashSet<>())
                        .addAll(groupRoles.getOrDefault(group, Set.of()))));
        return new Runbook(
                order.stream().map(causes::get).toList(), shared, remedies, customRemedies, behaviours(layers));
    }

    private Map<Behaviour, List<String>> behaviours(Layers layers) {
        Layers section = layers.section(
                "behaviours", Stream.of(Behaviour.values()).map(Behaviour::word).toArray(String[]::new));
        Map<Behaviour, List<String>> keys = new EnumMap<>(Behaviour.class);
        for (Behaviour behaviour : Behaviour.values()) {
            // The shared list also has names that this profile does not define.
            keys.put(
                    behaviour,
                    section.allItems(
                            behaviour.word(), item -> item.isBuiltIn() ? item.text() : key(item, behaviour.target())));
        }
        return keys;
    }

    private String key(ProfileNode item, Behaviour.Target target) {
        return switch (target) {
            case CONDITION -> item.oneOf(conditions, "condition");
            case CAUSE -> item.oneOf(order, "cause");
            case FINDING ->
                item.oneOf(Stream.concat(conditions.stream(), order.stream()).toList(), "cause or condition");
            case SIGNAL -> item.oneOf(catalogue.signals(), "signal");
        };
    }

    static ProfileNode resource(String name) {
        try (InputStream in = Objects.requireNonNull(RunbookParser.class.getResourceAsStream(name), name)) {
            return ProfileNode.parse(name, new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .asBuiltIn();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void addGroup(String name, ProfileNode node) {
        node.allowOnly("conditions", "roles");
        Set<String> members = groups.computeIfAbsent(name, key -> new HashSet<>());
        node.get("conditions").items().forEach(item -> members.add(item.oneOf(conditions, "condition")));
        groupRoles
                .computeIfAbsent(name, key -> new HashSet<>())
                .addAll(node.get("roles").texts());
    }

    private void addCause(String key, ProfileNode node, RemedyParser parser) {
        node.allowOnly(
                "summary",
                "when",
                "proven-by",
                "proof",
                "explains",
                "scope",
                "likelihood",
                "before",
                "data-at-risk",
                "replaces",
                "role",
                "log-events",
                "remedy");
        if (!KEY.matcher(key).matches()) {
            throw node.invalid("invalid name", "up to 64 lower-case letters, digits and hyphens");
        }
        CauseSpec base = causes.get(key);
        String summary = base == null || node.has("summary")
                ? StepTemplate.read(node.get("summary"), catalogue.declaredLimits())
                : base.summary();
        put(merge(base == null ? CauseSpec.named(key, summary) : base, summary, node));
        if (node.has("before")) {
            order.remove(key);
            order.add(order.indexOf(node.get("before").oneOf(order, "cause")), key);
        }
        if (node.has("remedy")) {
            addRemedy(key, node.get("remedy"), parser);
        }
    }

    private CauseSpec merge(CauseSpec base, String summary, ProfileNode node) {
        Set<String> when = new HashSet<>(base.when());
        node.get("when").items().forEach(item -> when.add(item.oneOf(conditions, "condition")));
        Set<String> explains = new HashSet<>(base.explains());
        explains.addAll(when);
        for (ProfileNode item : node.get("explains").items()) {
            Set<String> group = groups.get(item.text());
            explains.addAll(group != null ? group : Set.of(item.oneOf(conditions, "condition or symptom group")));
        }
        boolean replaces = node.has("replaces") || node.has("role");
        return new CauseSpec(
                base.key(),
                summary,
                when,
                explains,
                node.has("likelihood")
                        ? node.get("likelihood")
                                .oneOf(Map.of("likely", Likelihood.LIKELY, "very-likely", Likelihood.VERY_LIKELY))
                        : base.likelihood(),
                node.has("scope")
                        ? node.get("scope").oneOf(Map.of("member", false, "cluster", true))
                        : base.clusterWide(),
                node.has("data-at-risk") ? node.get("data-at-risk").flag() : base.dataAtRisk(),
                replaces ? node.get("replaces").oneOf(order, "cause") : base.replaces(),
                replaces ? node.get("role").text() : base.role(),
                node.has("log-events") ? node.get("log-events").texts() : base.logEvents(),
                node.has("proven-by") ? provenBy(node.get("proven-by"), when) : base.provenBy(),
                node.has("proof") ? node.get("proof").text() : base.proof());
    }

    private static Set<String> provenBy(ProfileNode list, Set<String> when) {
        return list.items().stream()
                .map(item -> item.oneOf(when, "condition under when"))
                .collect(Collectors.toSet());
    }

    private void addRemedy(String key, ProfileNode node, RemedyParser parser) {
        Set<String> known = new HashSet<>(conditions);
        known.addAll(order);
        known.add(Runbook.RESTART_WARNING);
        String owner = key.split("\\.", 2)[0];
        if (!known.contains(owner)) {
            throw node.unknown("cause or condition", owner, known);
        }
        remedies.put(key, parser.parse(key, node));
        if (!node.isBuiltIn()) {
            customRemedies.add(key);
        }
    }

    /** A rule that explains other conditions is a cause under its own key. */
    private void addRule(CatalogueEntry rule) {
        String key = rule.spec().key();
        String remedy = rule.remedy();
        if (remedy != null && (!remedies.containsKey(key) || rule.spec() instanceof Condition)) {
            RuleSource source = ruleSources.get(key);
            remedies.put(
                    key,
                    List.of(
                            source == null
                                    ? new RemedyParser(catalogue, Restarts.UNDECLARED).plain(remedy.strip())
                                    : source.remedy(remedy.strip())));
        }
        if (!rule.explains().isEmpty()) {
            put(CauseSpec.ofRule(rule, causes.get(key)));
        }
    }

    private void put(CauseSpec cause) {
        if (causes.put(cause.key(), cause) == null) {
            order.add(cause.key());
        }
    }
}
