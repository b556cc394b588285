package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Layers;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The causes and remedies of one profile. */
public final class Runbook {

    /** The remedy that is put before every step that restarts a member. */
    public static final String RESTART_WARNING = "restart-warning";

    /** Suffix of the remedy that is appended to the leading cause of a firing condition. */
    public static final String NOTE = ".note";

    /** Suffix of the step for a faulty member that has been stopped, and must not simply be started. */
    public static final String STOPPED = ".stopped";

    /** Suffix of the follow-up for a cause that has ended. */
    public static final String RECOVERED = ".recovered";

    /** Suffix of the step that the runbook page and Prometheus alerts give for a condition whose cause is not known yet. */
    public static final String FIRST = ".first";

    private static final Pattern BACKUP = Pattern.compile("(?i)\\b(back ?up|copy)\\b");

    private final List<CauseSpec> causes;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Set<String> explained = new HashSet<>();
    private final Set<String> dataAtRisk = new HashSet<>();
    private final Map<String, Set<String>> sharedSymptoms;
    private final SortedMap<String, List<Remedy>> remedies;
    private final Set<String> customRemedies;
    private final Map<Behaviour, List<String>> behaviours;

    /** The text between the placeholders of each destructive remedy. */
    private final List<List<String>> destructiveLiterals;

    Runbook(
            List<CauseSpec> causes,
            Map<String, Set<String>> sharedSymptoms,
            Map<String, List<Remedy>> remedies,
            Set<String> customRemedies,
            Map<Behaviour, List<String>> behaviours) {
        this.behaviours = Map.copyOf(behaviours);
        this.customRemedies = Set.copyOf(customRemedies);
        this.causes = List.copyOf(causes);
        this.sharedSymptoms = Map.copyOf(sharedSymptoms);
        this.remedies = Collections.unmodifiableSortedMap(new TreeMap<>(remedies));
        destructiveLiterals = remedies.values().stream()
                .flatMap(List::stream)
                .filter(Remedy::destructive)
                .map(remedy -> StepTemplate.literals(remedy.template().replace(RemedyParser.STOP_ON_ERROR, " "))
                        .toList())
                .toList();
        for (CauseSpec cause : causes) {
            positions.put(cause.key(), positions.size());
            explained.addAll(cause.explains());
            if (cause.dataAtRisk()) {
                dataAtRisk.addAll(cause.when());
            }
        }
    }

    /** The runbook of a profile, with the causes and steps of the catalogue's registered watchers. */
    public static Runbook of(Catalogue catalogue) {
        return catalogue.parsed(
                Runbook.class,
                same -> same.section(Runbook.class, Runbook::parse).withRegistered(same));
    }

    /** Parses the runbook while the profile is loaded. */
    public static Runbook parse(Layers layers, Catalogue catalogue) {
        return new RunbookParser(catalogue).parse(layers);
    }

    private Runbook withRegistered(Catalogue catalogue) {
        Map<String, CauseSpec> allCauses = new LinkedHashMap<>();
        causes.forEach(cause -> allCauses.put(cause.key(), cause));
        Map<String, List<Remedy>> allRemedies = new HashMap<>(remedies);
        // The step of a registered watcher is shown as written, without advice on restarts that it may not ask for.
        RemedyParser parser = new RemedyParser(catalogue, Restarts.NONE);
        for (ConditionSpec condition : catalogue.registered()) {
            CatalogueEntry rule = catalogue.entry(condition.key());
            String remedy = rule.remedy();
            if (remedy != null) {
                allRemedies.putIfAbsent(condition.key(), List.of(parser.plain(remedy.strip())));
            }
            if (!rule.explains().isEmpty()) {
                allCauses.compute(condition.key(), (key, declared) -> CauseSpec.ofRule(rule, declared));
            }
        }
        return new Runbook(List.copyOf(allCauses.values()), sharedSymptoms, allRemedies, customRemedies, behaviours);
    }

    /** Whether every profile has the cause, unlike one that a profile or a user declares. */
    public static boolean isGeneric(String cause) {
        return RunbookParser.GENERIC_CAUSES.contains(cause);
    }

    /** All causes, in the order that breaks ties. */
    public List<CauseSpec> causes() {
        return causes;
    }

    public @Nullable CauseSpec cause(String key) {
        Integer position = positions.get(key);
        return position == null ? null : causes.get(position);
    }

    /** The names that have the behaviour, inherited ones first. The profile need not define all of them. */
    public List<String> keys(Behaviour behaviour) {
        return behaviours.getOrDefault(behaviour, List.of());
    }

    public boolean has(String key, Behaviour behaviour) {
        return keys(behaviour).contains(key);
    }

    /** The last cause with the behaviour that the profile defines; null if it defines none. */
    public @Nullable String causeWith(Behaviour behaviour) {
        return last(behaviour, positions::containsKey);
    }

    /** The last cause with the behaviour that {@linkplain #keepsStopped keeps a member stopped}; null if none does. */
    public @Nullable String fenceWith(Behaviour behaviour) {
        return last(behaviour, this::keepsStopped);
    }

    private @Nullable String last(Behaviour behaviour, Predicate<String> test) {
        return keys(behaviour).stream()
                .filter(test)
                .reduce((inherited, own) -> own)
                .orElse(null);
    }

    /** The position of a cause in the tie order; an undeclared one comes last. */
    public int position(String key) {
        return positions.getOrDefault(key, causes.size());
    }

    /** The key under which a cause is reported for a member of this role. */
    public String causeFor(String key, String role) {
        for (CauseSpec cause : causes) {
            if (key.equals(cause.replaces()) && role.equals(cause.role())) {
                return cause.key();
            }
        }
        return key;
    }

    /** Whether the condition is its own cause when nothing else explains it: it has a remedy, or no cause could explain it. */
    public boolean isSelfExplanatory(String condition) {
        return !explained.contains(condition) || (remedies.containsKey(condition) && !positions.containsKey(condition));
    }

    public boolean isDataAtRisk(String condition) {
        return dataAtRisk.contains(condition);
    }

    /** Whether a page reports the condition as a risk to data. */
    public boolean threatensData(String condition) {
        return isLossOfData(condition)
                || condition.equals(Condition.HISTORY_DIVERGING.key())
                || isDataAtRisk(condition);
    }

    /** Whether the condition shows that committed entries are gone. A profile names its own under the cause {@code history-lost}. */
    public boolean isLossOfData(String condition) {
        CauseSpec lost = cause(Condition.HISTORY_LOST.key());
        return Condition.isLossOfData(condition) || (lost != null && lost.when().contains(condition));
    }

    /** Whether a member that was stopped for this cause must not simply be started again. */
    public boolean keepsStopped(String cause) {
        return remedies().containsKey(cause + STOPPED);
    }

    /** Whether a fault of one member can produce the condition on another. */
    public boolean isShared(String condition) {
        return sharedSymptoms.containsKey(condition);
    }

    /** Whether a fault of a non-voting member of this role can produce the shared condition. */
    public boolean isSharedWith(String condition, String role) {
        return sharedSymptoms.getOrDefault(condition, Set.of()).contains(role);
    }

    /** The alternatives of each remedy, by cause, condition or {@code KEY.VARIANT}. */
    public SortedMap<String, List<Remedy>> remedies() {
        return remedies;
    }

    /** Internal: whether a user wrote the remedy with this key, or the one that it falls back to. */
    public boolean isCustom(String key) {
        return customRemedies.contains(remedies.containsKey(key) ? key : key.split("\\.", 2)[0]);
    }

    /** Whether an earlier release, whose steps declare nothing, could have rendered the text from a destructive remedy. */
    public boolean mayBeDestructive(String text) {
        return BACKUP.matcher(text).find()
                || destructiveLiterals.stream()
                        .anyMatch(literals -> literals.stream().allMatch(text::contains));
    }
}
