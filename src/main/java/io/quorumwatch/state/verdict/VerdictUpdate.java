package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Verdict;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** What one watcher reports about one cluster. */
public record VerdictUpdate(String watched, Concern concern, Kind kind, Instant at, List<Verdict> verdicts) {

    /** What the verdicts stand for. */
    public enum Kind {
        /** Verdicts whose state, severity or reason has changed. */
        CHANGES,
        /** The watcher is alive, and everything else that it has reported still holds. Often without verdicts: only new evidence is sent. */
        HEARTBEAT,
        /** A heartbeat with every current verdict of the concern. Sent first, and after a subject has left. */
        COMPLETE,
        /** A verdict that no watcher of this agent vouches for: a host application published it, or the journal restored it. */
        FOREIGN,
        /** New evidence in a quiet cluster. A {@link WatcherHeartbeat} follows, which confirms the other verdicts. */
        FIGURES
    }

    public VerdictUpdate {
        verdicts = List.copyOf(verdicts);
    }

    public static VerdictUpdate of(Kind kind, Verdict verdict) {
        return new VerdictUpdate(verdict.watched(), verdict.concern(), kind, verdict.at(), List.of(verdict));
    }

    /** One update for each cluster among the verdicts, which must have one concern. */
    public static List<VerdictUpdate> perCluster(Kind kind, List<Verdict> verdicts) {
        return verdicts.stream()
                .collect(Collectors.groupingBy(Verdict::watched, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(own -> new VerdictUpdate(
                        own.get(0).watched(),
                        own.get(0).concern(),
                        kind,
                        own.get(0).at(),
                        own))
                .toList();
    }

    public boolean isHeartbeat() {
        return kind == Kind.HEARTBEAT || kind == Kind.COMPLETE || kind == Kind.FIGURES;
    }
}
