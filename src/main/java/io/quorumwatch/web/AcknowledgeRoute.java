package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.Unicode;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Acknowledges an open incident, which stops its reminders. */
public final class AcknowledgeRoute implements RouteSet {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Set<String> FIELDS = Set.of("author", "note");
    private static final Pattern TEXT = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}" + Unicode.HIDDEN + "]{0,200}");

    private final WriteRequests writes;
    private final IncidentBoard board;
    private final Supplier<Future<Void>> flush;
    private final AgentClock clock;

    /** The {@code flush} function persists the board's activity and shares it with the fleet. */
    public AcknowledgeRoute(
            MaintenanceManager tokens, IncidentBoard board, Supplier<Future<Void>> flush, AgentClock clock) {
        this.board = board;
        this.flush = flush;
        this.clock = clock;
        writes = new WriteRequests(
                tokens, clock, TIMEOUT, "{} or {\"note\": \"replacing the disk\"}", "repeat the request");
    }

    @Override
    public void mount(Router router) {
        writes.post(router, "/api/v1/incidents/:id/acknowledge", this::acknowledge);
    }

    private Future<Answer> acknowledge(RoutingContext request, JsonObject body) {
        if (!body.stream().allMatch(AcknowledgeRoute::isValid)) {
            return refusal(
                    400,
                    "invalid field",
                    "send only \"author\" and \"note\", each one line of at most 200 printable characters");
        }
        Incident incident = find(request.pathParam("id"));
        if (incident == null) {
            return refusal(404, "no open incident has this ID or cluster", "GET /api/v1/incidents lists them");
        }
        if (incident.resolved()) {
            return refusal(409, "the incident is resolved", "it sends no more reminders");
        }
        board.activity().acknowledge(incident, text(body, "author"), text(body, "note"), clock.wall());
        return flush.get()
                .map(Answer.json(200, Map.of("id", incident.id(), "acknowledged", true), Answer.pretty(request)))
                .otherwise(failure -> Answer.refusal(
                        503,
                        "the acknowledgement counts, but would not survive a restart",
                        "see incident_activity_not_stored in the agent's log"));
    }

    /** A superseded ID is not followed, because it is matched by time and could lead to a later incident. */
    private @Nullable Incident find(String idOrCluster) {
        Incident incident = board.picture().find(idOrCluster);
        return incident != null ? incident : board.open(idOrCluster);
    }

    private static boolean isValid(Map.Entry<String, Object> field) {
        return FIELDS.contains(field.getKey())
                && (field.getValue() == null
                        || (field.getValue() instanceof String text
                                && TEXT.matcher(text).matches()));
    }

    private static String text(JsonObject body, String field) {
        return Objects.requireNonNullElse(body.getString(field), "").strip();
    }

    private static Future<Answer> refusal(int status, String error, String remedy) {
        return Future.succeededFuture(Answer.refusal(status, error, remedy));
    }
}
