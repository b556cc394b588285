package io.quorumwatch.incident.journal;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who was told of incidents and not yet that they are over; those that are still open count, too. Who has been told everything is left out.
 *
 * @param receivers the ids of the incidents by receiver, each named so that no secret shows
 */
public record Untold(Map<String, Set<String>> receivers) {

    /** Everybody has been told everything. */
    public static final Untold NOTHING = new Untold(Map.of());

    public Untold {
        Map<String, Set<String>> copy = new TreeMap<>();
        receivers.forEach((receiver, ids) -> {
            if (!ids.isEmpty()) {
                copy.put(receiver, Set.copyOf(ids));
            }
        });
        receivers = Collections.unmodifiableMap(copy);
    }

    /** The incidents whose end this one has not been told. */
    public Set<String> to(String receiver) {
        return receivers.getOrDefault(receiver, Set.of());
    }

    /** The same of these incidents only. */
    Untold of(Set<String> incidents) {
        Map<String, Set<String>> some = new TreeMap<>();
        receivers.forEach((receiver, ids) ->
                some.put(receiver, ids.stream().filter(incidents::contains).collect(Collectors.toSet())));
        return new Untold(some);
    }
}
