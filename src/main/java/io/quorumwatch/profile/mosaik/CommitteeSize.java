package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/** The size of a zipnet committee as its own servers report it, which differs from the configuration while a server is added or retired. */
public final class CommitteeSize {

    private CommitteeSize() {}

    /** The size on which more than half of the responding servers agree; empty if there is none. */
    public static OptionalInt reported(ClusterView view, Instant now) {
        List<MemberView> servers =
                view.committee().stream().filter(server -> server.joined(now)).toList();
        int configured = view.plan().terms().committeeSize();
        return servers.stream()
                .mapToInt(server -> (int) server.signals().get(Signal.BONDS) + 1)
                .filter(size -> 2
                                * servers.stream()
                                        .filter(server -> confirms(server.signals(), size, configured))
                                        .count()
                        > servers.size())
                .filter(size -> size >= servers.size())
                .findFirst();
    }

    /**
     * A bond needs the committee's secret, so it proves an additional server unless the registry lacks that one. A missing bond may be a
     * fault, so a smaller committee needs a registry that has shrunk too.
     */
    private static boolean confirms(Signals server, int size, int configured) {
        double registered = server.get(Signal.SERVERS_REGISTERED);
        return server.get(Signal.BONDS) + 1 == size
                && (size < configured ? registered == size : Double.isNaN(registered) || registered >= size);
    }
}
