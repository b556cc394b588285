package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Word;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.Hold;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.ProfileCondition;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WorsenedByRestart;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.NumberRange;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a profile's catalogue from the {@code limits}, {@code rules} and {@code conditions} of its files. */
final class CatalogueParser {

    private static final ThresholdOverride ON = new ThresholdOverride(true, null, null, null, null);
    private static final ThresholdOverride OFF = new ThresholdOverride(false, null, null, null, null);

    /** These apply to any system. A profile opts into all other conditions. */
    private static final Set<Condition> ALWAYS_ON = Set.of(
            Condition.MEMBER_DOWN,
            Condition.MEMBER_UNSTABLE,
            Condition.CONNECTIONS_FAILING,
            Condition.CERTIFICATE_EXPIRING,
            Condition.WATCHER_BLIND,
            Condition.CLUSTER_NOT_READY);

    /** The universe watcher correlates clusters and does not evaluate members. */
    private static final List<Concern> CONCERNS = List.copyOf(EnumSet.complementOf(EnumSet.of(Concern.UNIVERSE)));

    private final Layers layers;
    private final Catalogue.Traits traits;
    private final RuleParser rules;
    private final Set<String> conditionKeys = new HashSet<>(Condition.keysOfClusters());
    private final Map<String, NumberRange> limits = new HashMap<>(Limit.ranges());
    private final Map<String, CatalogueEntry> entries = new LinkedHashMap<>();
    private final Map<String, ThresholdOverride> settings = new HashMap<>();

    CatalogueParser(Layers layers, Catalogue.Traits traits, Set<String> roles, Set<String> groupRoles) {
        this.layers = layers;
        this.traits = traits;
        this.rules = new RuleParser(layers, limits.keySet(), roles, groupRoles);
    }

    Catalogue parse(List<ProfileLayer> chain) {
        for (Condition condition : Condition.values()) {
            entries.put(condition.key(), Catalogue.DEFAULT.entry(condition.key()));
            if (!condition.aboutTheAgent() && !ALWAYS_ON.contains(condition)) {
                settings.put(condition.key(), OFF);
            }
        }
        if (traits.topology() == Topology.EXTERNAL) {
            settings.put(Condition.SPLIT_BRAIN_RISK.key(), ON);
        }
        if (!layers.last("checks").isAbsent()) {
            settings.put(Condition.CLIENT_CHECK_FAILING.key(), ON);
        }
        for (ProfileLayer file : chain) {
            conditionKeys.addAll(file.root().get("rules").keys());
            layers.forEach(file.root().get("limits"), this::readLimit);
            layers.forEach(file.root().get("rules"), (key, node) -> readRule(file, key, node));
            layers.forEach(file.root().get("conditions"), this::readCondition);
        }
        return new Catalogue(entries.values(), settings, traits);
    }

    private void readLimit(String key, ProfileNode node) {
        if (node.isMap()) {
            node.allowOnly("default");
            node.checkName(key);
            if (entries.containsKey(key)) {
                throw node.invalid("name is taken by a condition", "a different name for the limit");
            }
            limits.putIfAbsent(key, NumberRange.ANY);
        }
        NumberRange range = limits.get(key);
        if (range == null) {
            throw node.unknown("limit", key, limits.keySet());
        }
        ProfileNode value = node.isMap() ? node.get("default") : node;
        if (value.number() < range.least() || value.number() > range.most()) {
            throw value.invalid(ProfileFiles.describe(range));
        }
        settings.put(key, new ThresholdOverride(true, null, null, null, value.number()));
    }

    private void readRule(ProfileLayer file, String key, ProfileNode node) {
        node.checkName(key);
        node.allowOnly(
                "concern",
                "value",
                "above",
                "below",
                "when",
                "for",
                "severity",
                "audience",
                "availability",
                "second-opinion",
                "worsened-by-restart",
                "summary",
                "description",
                "remedy",
                "brief",
                "action",
                "then",
                "blind-spot",
                "explains",
                "roles",
                "scope",
                "keep-firing",
                "recovers-with",
                "wrong-data",
                "stops-writes",
                "needs");
        Condition builtIn = Condition.ofKey(key);
        if (limits.containsKey(key)
                || (builtIn != null && (builtIn.aboutTheAgent() || !CONCERNS.contains(builtIn.concern())))) {
            throw node.invalid("reserved name", "a different name for the rule");
        }
        boolean inJava = file.root().has("java-rules")
                && Stream.of("value", "above", "below").noneMatch(node::has);
        ThresholdRule rule = inJava ? null : rules.parse(node);
        ThresholdOverride periods = pendingPeriods(node.get("for"));
        CatalogueEntry defaults;
        if (builtIn == null) {
            defaults = newEntry(newCondition(file, key, node, periods), rule);
        } else {
            checkUnchanged(node.get("concern"), builtIn.concern());
            checkUnchanged(node.get("severity"), builtIn.loudest());
            checkUnchanged(node.get("audience"), builtIn.audience());
            defaults = Objects.requireNonNull(entries.get(key));
        }
        entries.put(key, override(defaults, node, rule));
        settings.put(key, periods);
    }

    private static void checkUnchanged(ProfileNode node, Word fixed) {
        if (!node.isAbsent() && !node.text().equals(fixed.word())) {
            throw node.invalid(fixed.word() + ", because the rule has the name of a built-in condition");
        }
    }

    private static ConditionSpec newCondition(
            ProfileLayer file, String key, ProfileNode node, ThresholdOverride periods) {
        Duration warning = periods.warning();
        Duration page = periods.page();
        if (warning == null && page == null) {
            warning = Objects.requireNonNullElse(periods.first(), Duration.ZERO);
        }
        Severity usual = page == null ? Severity.WARNING : Severity.PAGE;
        Severity severity =
                node.get("severity").oneOf(List.of(Severity.WARNING, Severity.PAGE, Severity.CRITICAL), usual);
        if (severity.pages() != usual.pages()) {
            throw node.get("severity").invalid("page or critical with for.page, or warning without it");
        }
        return new ProfileCondition(
                key,
                node.get("concern").oneOf(CONCERNS, Concern.MEMBER),
                warning == null ? null : new Hold(warning, 0),
                page == null ? null : new Hold(page, 0),
                severity,
                node.get("audience").oneOf(List.of(Audience.values()), Audience.ON_CALL),
                "Profile " + file.name());
    }

    private static CatalogueEntry newEntry(ConditionSpec condition, @Nullable ThresholdRule rule) {
        String summary = rule == null
                ? condition.key()
                : rule.comparison().value().describe() + " is "
                        + rule.comparison().operator() + " {threshold}";
        String description = rule == null ? "" : "Fires when " + summary + ".";
        return new CatalogueEntry(
                condition, Availability.AFFECTED, summary, description, null, null, List.of(), List.of(), rule);
    }

    private void readCondition(String key, ProfileNode node) {
        CatalogueEntry entry = entries.get(key);
        if (entry == null || !conditionKeys.contains(key)) {
            throw node.unknown("condition", key, conditionKeys);
        }
        if (node.isAbsent()) {
            throw node.invalid("on, off or a mapping");
        }
        if (!node.isMap()) {
            settings.put(key, node.flag() ? ON : OFF);
            return;
        }
        node.allowOnly(
                "warning",
                "page",
                "clear-after",
                "availability",
                "second-opinion",
                "worsened-by-restart",
                "summary",
                "description",
                "remedy",
                "brief",
                "action",
                "then",
                "blind-spot",
                "explains",
                "needs");
        entries.put(key, override(entry, node, entry.rule()));
        ThresholdOverride periods = periods(node);
        if (!periods.equals(ON) || !settings.getOrDefault(key, OFF).enabled()) {
            settings.put(key, periods);
        }
    }

    private static ThresholdOverride pendingPeriods(ProfileNode node) {
        if (!node.isMap()) {
            return new ThresholdOverride(true, node.optionalDuration(), null, null, null, null);
        }
        node.allowOnly("warning", "page", "clear-after");
        return periods(node);
    }

    private static ThresholdOverride periods(ProfileNode node) {
        Duration warning = node.get("warning").optionalDuration();
        Duration page = node.get("page").optionalDuration();
        if (warning != null && page != null && page.compareTo(warning) < 0) {
            throw node.get("page").invalid("a duration at least as long as the one for warning");
        }
        return new ThresholdOverride(
                true, warning, page, node.get("clear-after").optionalDuration(), null);
    }

    private CatalogueEntry override(CatalogueEntry base, ProfileNode node, @Nullable ThresholdRule rule) {
        List<String> explains = node.get("explains").items().stream()
                .map(item -> item.oneOf(conditionKeys, "condition"))
                .toList();
        List<String> needs = rule != null
                ? rule.signals()
                : node.get("needs").items().stream()
                        .map(item -> rules.signal(item).signal())
                        .toList();
        return new CatalogueEntry(
                base.spec(),
                node.get("availability").oneOf(List.of(Availability.values()), base.availability()),
                node.has("summary") ? template(node.get("summary"), rule) : base.summary(),
                node.has("description") ? template(node.get("description"), rule) : base.description(),
                node.has("remedy") ? StepTemplate.read(node.get("remedy"), limits.keySet()) : base.remedy(),
                node.has("blind-spot") ? template(node.get("blind-spot"), rule) : base.blindSpot(),
                node.has("explains") ? explains : base.explains(),
                rule != null || node.has("needs") ? needs : base.needs(),
                rule,
                node.has("second-opinion") ? node.get("second-opinion").flag() : base.secondOpinion(),
                node.get("worsened-by-restart")
                        .oneOf(
                                List.of(WorsenedByRestart.values()),
                                entries.getOrDefault(base.spec().key(), base).worsenedByRestart()));
    }

    private String template(ProfileNode node, @Nullable ThresholdRule rule) {
        String template = TraitsParser.line(node);
        List<String> fixed =
                rule == null ? List.of("member", "host", "cluster") : List.of("member", "host", "cluster", "threshold");
        for (String name : ConditionText.placeholders(template)) {
            boolean isTerm = name.startsWith(ConditionText.TERM)
                    && traits.terminology().translate(name.substring(ConditionText.TERM.length())) != null;
            if (!isTerm && !fixed.contains(name) && !limits.containsKey(name)) {
                throw node.unknown("placeholder", name, fixed);
            }
        }
        return template;
    }
}
