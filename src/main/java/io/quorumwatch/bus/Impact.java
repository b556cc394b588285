package io.quorumwatch.bus;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What an incident means for clients.
 *
 * @param members the reason of each member that does not serve, by name; {@code unknown} if that cannot be told
 */
public record Impact(Service service, Map<String, String> members) {

    private static final int MAX_NAMED = 5;

    /** Whether clients can use the cluster. */
    public enum Service implements Word {
        SERVING("is serving"),
        NOT_SERVING("is not serving"),
        DATA_AT_RISK("may serve wrong data"),
        UNKNOWN("may not be serving");

        private final String predicate;

        Service(String predicate) {
            this.predicate = predicate;
        }
    }

    public Impact {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** For example, "kv is serving. Not serving: m1 (cut off)." */
    public String describe(String cluster) {
        String named = members.entrySet().stream()
                .limit(MAX_NAMED)
                .map(each -> each.getKey() + " (" + each.getValue().replace('-', ' ') + ")")
                .collect(Collectors.joining(", "));
        String more = members.size() > MAX_NAMED ? " and " + (members.size() - MAX_NAMED) + " more" : "";
        return cluster + " " + service.predicate + "." + (named.isEmpty() ? "" : " Not serving: " + named + more + ".");
    }
}
