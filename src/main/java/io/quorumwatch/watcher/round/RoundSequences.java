package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The last round number in each member's log. Tells a delayed log from a committee that restarted its numbering. */
final class RoundSequences {

    private final Map<String, Double> last = new HashMap<>();

    /** Logs whose numbering may have restarted and has not reached the newest round since. */
    private final Set<String> rewound = new HashSet<>();

    /** Records the event and returns whether it belongs to an unbroken sequence that trails the newest round. */
    boolean isDelayed(LogEvent event, double newest) {
        String member = event.member();
        if (event.kind() == EventKind.NODE_UP) {
            rewound.add(member);
        }
        double round = event.number("round");
        if (Double.isNaN(round)) {
            return false;
        }
        Double previous = last.put(member, round);
        if (round >= newest) {
            rewound.remove(member);
        } else if (previous != null && round < previous) {
            rewound.add(member);
        }
        return previous != null && round < newest && !rewound.contains(member);
    }

    void keepOnly(Set<String> members) {
        last.keySet().retainAll(members);
        rewound.retainAll(members);
    }
}
