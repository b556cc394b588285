package io.quorumwatch.catalogue;

import io.quorumwatch.config.profile.ThresholdOverride;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The conditions, rules, terminology and runbook of one profile. Immutable, and shared by all clusters of the profile. */
public final class Catalogue {

    /** The built-in conditions with their defaults, for a plan that has no profile. */
    public static final Catalogue DEFAULT = new Catalogue(
            Arrays.stream(Condition.values()).map(CatalogueEntry::of).toList(), Map.of(), Traits.NONE);

    /**
     * The parts of a profile that do not belong to a single condition.
     *
     * @param metrics the metric families of each signal, by signal name
     * @param javaRules the class names of the profile's Java rules
     * @param verboseLogs see {@link Catalogue#verboseLogs()}
     * @param service null if the profile does not declare what service needs
     * @hidden
     */
    public record Traits(
            Terminology terminology,
            Set<String> capabilities,
            Map<String, List<String>> metrics,
            List<String> javaRules,

            @Nullable String verboseLogs,
            Topology topology,
            @Nullable ServiceNeeds service) {

        static final Traits NONE =
                new Traits(Terminology.DEFAULT, Set.of(), Map.of(), List.of(), null, Topology.MESH, null);

        public Traits {
            capabilities = Set.copyOf(capabilities);
            metrics = Map.copyOf(metrics);
            javaRules = List.copyOf(javaRules);
        }
    }

    private final Map<String, CatalogueEntry> entries = new LinkedHashMap<>();
    private final List<ConditionSpec> conditions;
    private final List<ConditionSpec> registered;
    private final Map<String, ThresholdOverride> overrides;
    private final Traits traits;
    private final Map<Class<?>, Object> sections = new ConcurrentHashMap<>();
    private final Map<Class<?>, Object> parsed = new ConcurrentHashMap<>();

    /**
     * Creates a catalogue; {@code overrides} has the profile's settings by condition or limit key.
     *
     * @hidden
     */
    public Catalogue(Collection<CatalogueEntry> entries, Map<String, ThresholdOverride> overrides, Traits traits) {
        entries.forEach(entry -> this.entries.put(entry.spec().key(), entry));
        this.conditions = entries.stream().map(CatalogueEntry::spec).toList();
        this.registered =
                conditions.stream().filter(ConditionSpec::isRegistered).toList();
        this.overrides = Map.copyOf(overrides);
        this.traits = traits;
    }

    /**
     * Returns this catalogue with the conditions of registered watchers. A key that it already has keeps its entry.
     *
     * @hidden
     */
    public Catalogue with(List<CatalogueEntry> added) {
        if (added.isEmpty()) {
            return this;
        }
        Map<String, CatalogueEntry> all = new LinkedHashMap<>(entries);
        added.forEach(entry -> all.putIfAbsent(entry.spec().key(), entry));
        return copy(all.values(), sections.values());
    }

    /**
     * Returns this catalogue with the parsed sections of its profile, each of another class.
     *
     * @hidden
     */
    public Catalogue withSections(List<Object> parsedSections) {
        return copy(entries.values(), parsedSections);
    }

    private Catalogue copy(Collection<CatalogueEntry> newEntries, Collection<Object> newSections) {
        Catalogue copy = new Catalogue(newEntries, overrides, traits);
        newSections.forEach(section -> copy.sections.put(section.getClass(), section));
        return copy;
    }

    /**
     * The conditions of registered watchers.
     *
     * @hidden
     */
    public List<ConditionSpec> registered() {
        return registered;
    }

    /**
     * The catalogue that a {@link #thresholds()} map came from; for any other map, the defaults with those overrides.
     *
     * @hidden
     */
    public static Catalogue of(Map<String, ThresholdOverride> thresholds) {
        if (thresholds instanceof ThresholdView view) {
            return view.catalogue();
        }
        return thresholds.isEmpty() ? DEFAULT : new Catalogue(DEFAULT.entries.values(), thresholds, Traits.NONE);
    }

    /**
     * The profile's settings by condition or limit key. The map refers back to this catalogue, so that callers of
     * {@link WatchPlan#of(io.quorumwatch.config.ClusterConfig, Set, Map)} also get the profile's rules.
     *
     * @hidden
     */
    public Map<String, ThresholdOverride> thresholds() {
        return new ThresholdView();
    }

    /** All conditions, enabled or not: the built-in ones, then the profile's own. */
    public List<ConditionSpec> conditions() {
        return conditions;
    }

    /**
     * Whether the profile enables the condition. A cluster's configuration can override this.
     *
     * @hidden
     */
    public boolean enables(ConditionSpec condition) {
        ThresholdOverride setting = overrides.get(condition.key());
        return condition instanceof Condition builtIn ? builtIn.isOn(setting) : setting == null || setting.enabled();
    }

    /**
     * The condition with this key, or null.
     *
     * @hidden
     */
    public @Nullable ConditionSpec condition(String key) {
        CatalogueEntry entry = entries.get(key);
        return entry == null ? null : entry.spec();
    }

    /** The condition with this key, which must exist. */
    public ConditionSpec require(String key) {
        return entry(key).spec();
    }

    /**
     * The entry with this key, which must exist.
     *
     * @hidden
     */
    public CatalogueEntry entry(String key) {
        CatalogueEntry entry = entries.get(key);
        if (entry == null) {
            throw new IllegalArgumentException("the profile has no condition '" + key + "'");
        }
        return entry;
    }

    /**
     * The effect of a firing condition; {@code AFFECTED} for an unknown key.
     *
     * @hidden
     */
    public Availability availability(String key) {
        return entries.containsKey(key) ? entry(key).availability() : Availability.AFFECTED;
    }

    /**
     * See {@link CatalogueEntry#secondOpinion()}; false for an unknown key.
     *
     * @hidden
     */
    public boolean secondOpinion(String key) {
        return entries.containsKey(key) && entry(key).secondOpinion();
    }

    /**
     * The declarative rule of a condition, or null.
     *
     * @hidden
     */
    public @Nullable ThresholdRule rule(String key) {
        return entries.containsKey(key) ? entry(key).rule() : null;
    }

    /**
     * The keys of the conditions that a condition can cause.
     *
     * @hidden
     */
    public List<String> explains(String key) {
        return entries.containsKey(key) ? entry(key).explains() : List.of();
    }

    /**
     * The names of the signals that a condition requires.
     *
     * @hidden
     */
    public List<String> needs(String key) {
        return entries.containsKey(key) ? entry(key).needs() : List.of();
    }

    /**
     * The metric families that a signal is read from, preferred first.
     *
     * @hidden
     */
    public List<String> metrics(String signal) {
        return traits.metrics().getOrDefault(signal, List.of());
    }

    /**
     * The names of the signals that the profile defines.
     *
     * @hidden
     */
    public Set<String> signals() {
        return traits.metrics().keySet();
    }

    /**
     * Whether the profile defines the signal.
     *
     * @hidden
     */
    public boolean hasSignal(String signal) {
        return traits.metrics().containsKey(signal);
    }

    /** The keys of the limits that the profile declares in addition to {@link Limit}. */
    public Set<String> declaredLimits() {
        return overrides.keySet().stream()
                .filter(key -> !entries.containsKey(key) && Limit.ofKey(key) == null)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Nullable
    ServiceNeeds declaredService() {
        return traits.service();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Topology topology() {
        return traits.topology();
    }

    /** Whether the profile, or one that it extends, lists the capability. */
    public boolean has(String capability) {
        return traits.capabilities().contains(capability);
    }

    /**
     * The system's noun for a generic term, see {@link Terminology#translate}; an unknown term is returned unchanged.
     *
     * @hidden
     */
    public String term(String term) {
        return Objects.requireNonNullElse(traits.terminology().translate(term), term);
    }

    /**
     * A template that says how to raise a member's log level; null if diagnosis does not depend on logs.
     *
     * @hidden
     */
    public @Nullable String verboseLogs() {
        return traits.verboseLogs();
    }

    /**
     * The keys of the conditions that the profile enables and that require the signal.
     *
     * @hidden
     */
    public List<String> needing(String signal) {
        return conditions.stream()
                .filter(this::enables)
                .map(ConditionSpec::key)
                .filter(key -> needs(key).contains(signal))
                .toList();
    }

    /**
     * The signals that the profile does not define, each with the keys of all conditions that require it.
     *
     * @hidden
     */
    public Map<String, List<String>> undefinedSignals() {
        Map<String, List<String>> undefined = new TreeMap<>();
        entries.forEach((key, entry) -> entry.needs().stream()
                .filter(signal -> !hasSignal(signal))
                .forEach(signal -> undefined
                        .computeIfAbsent(signal, name -> new ArrayList<>())
                        .add(key)));
        return undefined;
    }

    /**
     * The class names of the profile's Java rules.
     *
     * @hidden
     */
    public List<String> javaRules() {
        return traits.javaRules();
    }

    /**
     * A section of the profile, as it was parsed when the profile was loaded. A catalogue without a profile gets what the parser makes of
     * no files.
     *
     * @hidden
     */
    public <T> T section(Class<T> type, BiFunction<Layers, Catalogue, T> parser) {
        return type.cast(sections.computeIfAbsent(
                type, unused -> parser.apply(new Layers(List.of(), new ProfileErrors()), this)));
    }

    /** Returns an immutable value derived from this catalogue, computed once per type. The parser must not call this method. */
    public <T> T parsed(Class<T> type, Function<Catalogue, T> parser) {
        return type.cast(parsed.computeIfAbsent(type, unused -> parser.apply(this)));
    }

    private final class ThresholdView extends AbstractMap<String, ThresholdOverride> {

        Catalogue catalogue() {
            return Catalogue.this;
        }

        @Override
        public @Nullable ThresholdOverride get(@Nullable Object key) {
            return overrides.get(key);
        }

        @Override
        public Set<Map.Entry<String, ThresholdOverride>> entrySet() {
            return overrides.entrySet();
        }
    }
}
