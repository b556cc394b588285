package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.state.host.LostHost;
import io.quorumwatch.state.host.Placement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a lost host that a message names. It is kept as one of the alert's {@linkplain Statement statements}, so the text and the
 * record of what a receiver has accepted cannot differ, and both survive a restart.
 *
 * @param kind {@link Statement#LOST_HOST} or {@link Statement#FENCES}
 * @param since when the host fell silent
 * @param members their names, by cluster
 */
public record HostNote(Statement kind, String host, Instant since, Map<String, List<String>> members) {

    private static final int MAX_NAMED_CLUSTERS = 10;

    /** Returns the note of this kind among the keys, or null. */
    public static @Nullable HostNote find(Statement kind, Collection<String> keys) {
        return all(kind, keys).findFirst().orElse(null);
    }

    /** Returns the latest lost host that a message of this alert has reported, or null. */
    public static @Nullable HostNote reportedBy(Alert alert) {
        return all(Statement.LOST_HOST, alert.news().earlier())
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    static Stream<HostNote> all(Statement kind, Collection<String> keys) {
        return keys.stream().filter(key -> Statement.kindOf(key) == kind).map(key -> parse(kind, key));
    }

    static HostNote of(Statement kind, LostHost host, List<Placement> named) {
        return new HostNote(
                kind,
                host.name(),
                host.since().truncatedTo(ChronoUnit.MILLIS),
                named.stream()
                        .collect(Collectors.groupingBy(
                                Placement::cluster,
                                TreeMap::new,
                                Collectors.mapping(Placement::member, Collectors.toList()))));
    }

    private static HostNote parse(Statement kind, String key) {
        List<String> words = List.of(Statement.subjectOf(key).split(" ", -1));
        return new HostNote(
                kind,
                words.get(0),
                Instant.parse(words.get(1)),
                words.stream()
                        .skip(2)
                        .map(word -> word.split("/", 2))
                        .collect(Collectors.groupingBy(
                                parts -> parts[0],
                                TreeMap::new,
                                Collectors.mapping(parts -> parts[1], Collectors.toList()))));
    }

    String key() {
        Stream<String> named = members.keySet().stream()
                .flatMap(cluster -> membersOf(cluster).stream().map(member -> cluster + "/" + member));
        return kind.key(Stream.concat(Stream.of(host, since.toString()), named).collect(Collectors.joining(" ")));
    }

    List<String> membersOf(String cluster) {
        return members.getOrDefault(cluster, List.of());
    }

    /** Whether the incident still reports its own member on the host: as absent, or for a note on fencing, as a page for that risk. */
    boolean isReportedBy(Incident content) {
        return content.conditions().stream()
                .filter(each -> each.firing()
                        && each.subject() != null
                        && membersOf(content.watched()).contains(each.subject()))
                .anyMatch(each -> kind == Statement.LOST_HOST
                        || (FoldRule.isFormerLeader(each) && each.severity().pages()));
    }

    /** The fact of a note on a lost host. */
    String fact() {
        List<String> clusters = List.copyOf(members.keySet());
        int named = Math.min(MAX_NAMED_CLUSTERS, clusters.size() - 1);
        int rest = clusters.size() - named;
        return "The host " + host + " has fallen silent, with members of "
                + String.join(", ", clusters.subList(0, named)) + " and "
                + (rest == 1 ? clusters.get(named) : rest + " more clusters") + ".";
    }

    /** The fact of the one resolution for all clusters. */
    String factOfEnd() {
        return "This ends the alert about the host " + host
                + ". Any cluster that is still affected gets an alert of its own.";
    }

    /** What precedes the step of a warning, whose commands need the host. */
    String firstStep() {
        return "First check the power and the network of " + host + ".";
    }

    /** What a note on fencing adds to the step of this cluster. */
    String step(String cluster) {
        return members.keySet().stream()
                .filter(other -> !other.equals(cluster))
                .flatMap(other -> membersOf(other).stream().map(member -> member + " of " + other))
                .collect(Collectors.joining(
                        ", ", "Also fence each other member on that host that may still accept writes: ", "."));
    }
}
