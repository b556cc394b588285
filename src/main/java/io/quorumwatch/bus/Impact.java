package io.quorumwatch.bus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

    /** For example, "kv is serving. Not serving: m1 (cut off). The agent cannot see m2." */
    public String describe(String cluster) {
        List<String> failing = new ArrayList<>();
        List<String> unseen = new ArrayList<>();
        members.forEach((name, reason) -> {
            if (reason.equals("unknown")) {
                unseen.add(name);
            } else {
                failing.add(name + " (" + reason.replace('-', ' ') + ")");
            }
        });
        return cluster + " " + service.predicate + "." + sentence("Not serving: ", failing)
                + sentence("The agent cannot see ", unseen);
    }

    private static String sentence(String start, List<String> names) {
        String named = names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        String more = names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "";
        return names.isEmpty() ? "" : " " + start + named + more + ".";
    }
}
