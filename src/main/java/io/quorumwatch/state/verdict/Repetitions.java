package io.quorumwatch.state.verdict;

import java.util.List;

/** The unchanged tables that one {@link WatcherHeartbeat} has confirmed, for those who need verdicts to be repeated. */
public record Repetitions(List<TableChange> tables) {
    public Repetitions {
        tables = List.copyOf(tables);
    }
}
