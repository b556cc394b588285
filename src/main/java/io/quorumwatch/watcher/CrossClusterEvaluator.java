package io.quorumwatch.watcher;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.verdict.TableChange;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Evaluates a concern that spans clusters, from their other verdicts. Pure and not thread-safe; unless noted, methods return changes. */
public interface CrossClusterEvaluator {

    /** Evaluates only these clusters from now on, and resolves the conditions of the others. */
    List<Verdict> watch(Collection<WatchPlan> plans, Instant now);

    List<Verdict> accept(TableChange change);

    void doubt(AgentDoubt doubt);

    /** Evaluates everything. Call it at {@link #nextChange}. */
    List<Verdict> tick(Instant now);

    /** Returns every verdict, changed or not. */
    List<Verdict> heartbeat(Instant now);

    /** When a verdict may next change without any input; {@link Instant#MAX} for never. */
    Instant nextChange(Instant now);
}
