package io.quorumwatch.fleet;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Catalogue;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The local state of a watched cluster.
 *
 * @param evaluated whether every member was scraped and every concern evaluated
 * @param reached when the last scrape began, for members where it succeeded
 * @param failed the same, for members where it failed
 * @param freshFor how long a scrape result is valid
 * @param health the cluster's components
 * @param incident the latest local incident, open or resolved
 * @param verdicts the verdicts that must survive a restart
 * @param checkpointed whether the cluster's profile keeps a checkpoint
 * @param catalogue the conditions of the cluster's profile
 */
public record Observation(
        boolean evaluated,
        Map<String, Instant> reached,
        Map<String, Instant> failed,
        Duration freshFor,
        HealthReport health,
        JsonObject summary,
        @Nullable Incident incident,
        List<Verdict> verdicts,
        boolean checkpointed,
        Catalogue catalogue) {

    @Nullable
    Incident open() {
        return incident == null || incident.resolved() ? null : incident;
    }
}
