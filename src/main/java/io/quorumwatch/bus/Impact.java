package io.quorumwatch.bus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an incident means for clients.
 *
 * @param members the reason of each member that does not serve, by name; {@code unknown} if that cannot be told
 * @param voters null if the cluster needs no majority of its members, if the state of a voter is not known, and from an older agent
 */
public record Impact(
        Service service,
        Map<String, String> members,
        @Nullable Voters voters) {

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

    /** How many voters there are, how many of them are not down, and how many a quorum needs; all, where service needs every one. */
    public record Voters(int total, int up, int quorum) {}

    public Impact {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** An impact without a count of voters. */
    public Impact(Service service, Map<String, String> members) {
        this(service, members, null);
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
        return names.isEmpty() ? "" : " " + start + Prose.list(names) + ".";
    }
}
