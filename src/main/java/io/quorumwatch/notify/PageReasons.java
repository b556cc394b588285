package io.quorumwatch.notify;

import io.quorumwatch.bus.IncidentCondition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a page has woken a person for, and the deduplication keys that it has opened beside its first. Such a key ends with
 * {@code CONDITION} or {@code CONDITION/MEMBER}, and only that end is kept here.
 *
 * <p>Such a key has the time of the page's first, so agents that agree on that and see the reasons in the same order use the same keys. A
 * fleet shares each key as a receipt, so that any agent can resolve it.
 *
 * @param sent the {@linkplain PageFault#traits traits} of the faults that were reported, and the keys that were triggered; empty until the
 *     first trigger may have arrived
 * @param keys those that may be open, oldest first
 * @param key the one under which the alert is sent now; null for the page's first key
 */
public record PageReasons(
        Set<String> sent, List<String> keys, @Nullable String key) {

    public static final PageReasons NONE = new PageReasons(Set.of(), List.of(), null);

    private static final String TRIGGERED = "KEY:";
    private static final String CAUSED_BY = "CAUSED_BY:";

    static String keyOf(String condition, @Nullable String member) {
        return member == null ? condition : condition + "/" + member;
    }

    /** Whether this key, or the first if it is null, has woken the person. */
    public boolean hasTriggered(@Nullable String candidate) {
        return candidate == null ? !sent.isEmpty() : sent.contains(TRIGGERED + candidate);
    }

    /** Whether the next trigger opens a further alert. */
    public boolean opensKey() {
        return key != null && !hasTriggered(key);
    }

    /** Whether the condition is what the next trigger would wake the person for. */
    boolean mayOpenKeyFor(IncidentCondition condition) {
        return !opensKey() || keyOf(condition.condition(), condition.subject()).equals(key);
    }

    /** The alerts of one page have the same text, so a further one names its reason first. */
    String title(String title) {
        return key == null ? title : "Further fault (" + key.replaceFirst("/", " on ") + "): " + title;
    }

    /** Returns the state after a trigger with these faults has opened this key, or the first if it is null. */
    public PageReasons triggered(@Nullable String opened, List<PageFault> faults) {
        return listing(opened)
                .adding(List.of(TRIGGERED + (opened == null ? "" : opened)))
                .adding(faults.stream()
                        .flatMap(each -> each.suspects().stream())
                        .map(Statement.MEMBER::key)
                        .toList())
                .including(faults);
    }

    /** Takes these faults as reported. */
    public PageReasons including(List<PageFault> faults) {
        return adding(faults.stream().flatMap(PageFault::traits).toList());
    }

    public PageReasons adding(Collection<String> traits) {
        return new PageReasons(Stream.concat(sent.stream(), traits.stream()).collect(Collectors.toSet()), keys, key);
    }

    /** Takes these conditions as reported risks to data. */
    public PageReasons addingRisks(Set<String> conditions) {
        return adding(conditions.stream().map(Statement.DATA::key).toList());
    }

    /** Returns the conditions that were reported as risks to data. */
    SortedSet<String> risks() {
        return sent.stream()
                .filter(each -> Statement.kindOf(each) == Statement.DATA)
                .map(Statement::subjectOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the store or the host whose page stands for this one at Alertmanager, or null. */
    public @Nullable String causedBy() {
        return sent.stream()
                .filter(each -> each.startsWith(CAUSED_BY))
                .map(Statement::subjectOf)
                .findFirst()
                .orElse(null);
    }

    public PageReasons withCausedBy(@Nullable String store) {
        Set<String> others =
                sent.stream().filter(each -> !each.startsWith(CAUSED_BY)).collect(Collectors.toSet());
        return new PageReasons(others, keys, key).adding(store == null ? List.of() : List.of(CAUSED_BY + store));
    }

    /** Notes that this key must be resolved. */
    public PageReasons listing(@Nullable String open) {
        return new PageReasons(
                sent,
                Stream.concat(keys.stream(), Stream.ofNullable(open)).distinct().toList(),
                key);
    }

    public PageReasons sendingUnder(@Nullable String next) {
        return new PageReasons(sent, listing(next).keys(), next);
    }
}
