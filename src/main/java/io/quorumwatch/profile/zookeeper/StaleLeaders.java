package io.quorumwatch.profile.zookeeper;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds a leader that missed writes and had no chance to catch up. Its zxid does not show that, because an election raises the epoch. Only
 * servers that have lost their data elect it.
 */
final class StaleLeaders {

    private enum State {
        SERVES,
        AWAY,
        /** A leader has committed writes without it. */
        BEHIND,
        /** It was behind and not running when the ensemble stopped, so there was no leader to synchronize with. */
        STRANDED
    }

    private final Map<String, State> states = new HashMap<>();

    /** For each server that does not serve, the first zxid that a leader has reported without it. */
    private final Map<String, Long> leftAt = new HashMap<>();

    private final Set<String> followers = new HashSet<>();

    /** Records a leader's report, and returns whether it has just been elected with older data. */
    boolean leads(String name, long zxid, double syncedFollowers) {
        boolean stale = states.get(name) == State.STRANDED;
        serves(name, false);
        // Otherwise a server may be following, out of the agent's reach.
        boolean seesAllFollowers = syncedFollowers <= followers.size();
        states.replaceAll((other, state) -> {
            if (state == State.SERVES) {
                return state;
            }
            if (!seesAllFollowers) {
                leftAt.remove(other);
                return State.AWAY;
            }
            return zxid > leftAt.computeIfAbsent(other, first -> zxid) ? State.BEHIND : State.AWAY;
        });
        return stale;
    }

    /** An observer serves without following. */
    void serves(String name, boolean follows) {
        states.put(name, State.SERVES);
        leftAt.remove(name);
        if (follows) {
            followers.add(name);
        } else {
            followers.remove(name);
        }
    }

    /** Only a refused connection shows that the server is not running. */
    void doesNotServe(String name, boolean refused) {
        followers.remove(name);
        State state = states.getOrDefault(name, State.SERVES);
        if (state == State.SERVES) {
            states.put(name, State.AWAY);
        } else if (state == State.BEHIND && refused && !states.containsValue(State.SERVES)) {
            states.put(name, State.STRANDED);
        }
    }

    void keepOnly(Set<String> names) {
        states.keySet().retainAll(names);
        leftAt.keySet().retainAll(names);
        followers.retainAll(names);
    }
}
