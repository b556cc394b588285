package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.activity.Extent;
import io.quorumwatch.internal.Unicode;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.RequestedDuration;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Acknowledges an open incident, which stops its reminders, and withdraws an acknowledgement. */
public final class AcknowledgeRoute implements RouteSet {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final List<String> ACKNOWLEDGE_FIELDS = List.of("author", "note", "for");
    private static final List<String> TEXT_FIELDS = List.of("author", "note");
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
        writes.postWithLogin(router, "/api/v1/incidents/:id/acknowledge", this::acknowledge);
        writes.postWithLogin(router, "/api/v1/incidents/:id/unacknowledge", this::unacknowledge);
        RouteSet.read(router, "/api/v1/login", AcknowledgeRoute::describeLogin);
    }

    private static void describeLogin(RoutingContext request) {
        Login.of(request)
                .map(login -> JsonObject.of("user", login.user(), "may_acknowledge", login.mayAcknowledge(request)))
                .onSuccess(json ->
                        Answer.json(200, json.getMap(), Answer.pretty(request)).to(request.request()))
                .onFailure(request::fail);
    }

    private Future<Answer> acknowledge(RoutingContext request, JsonObject body) {
        validate(body, ACKNOWLEDGE_FIELDS);
        Object length = body.getValue("for");
        Duration duration = length == null ? null : RequestedDuration.parse(length, SHORTEST);
        String seen = request.queryParams().get("extent");
        return withOpenIncident(request, incident -> {
            if (seen != null && Extent.hasGrown(seen, incident)) {
                return refusal(409, "the incident has become worse", "read it again before you acknowledge it");
            }
            board.activity().acknowledge(incident, author(request, body), text(body, "note"), clock.wall(), duration);
            return persist(request, incident, true);
        });
    }

    private Future<Answer> unacknowledge(RoutingContext request, JsonObject body) {
        validate(body, TEXT_FIELDS);
        return withOpenIncident(
                request,
                incident -> board.activity()
                                .unacknowledge(incident, author(request, body), text(body, "note"), clock.wall())
                        ? persist(request, incident, false)
                        : refusal(409, "the incident is not acknowledged", "there is nothing to undo"));
    }

    private Future<Answer> withOpenIncident(RoutingContext request, Function<Incident, Future<Answer>> change) {
        Incident incident = find(request.pathParam("id"));
        if (incident == null) {
            return refusal(404, "no open incident has this ID or cluster", "GET /api/v1/incidents lists them");
        }
        return incident.resolved()
                ? refusal(409, "the incident is resolved", "it sends no more reminders")
                : change.apply(incident);
    }

    private Future<Answer> persist(RoutingContext request, Incident incident, boolean acknowledged) {
        JsonObject json = JsonObject.of("id", incident.id(), "acknowledged", acknowledged)
                .mergeIn(IncidentJson.acknowledgement(incident, board.activity()));
        return flush.get()
                .map(Answer.json(200, json.getMap(), Answer.pretty(request)))
                .otherwise(failure -> Answer.refusal(
                        503,
                        "the " + (acknowledged ? "acknowledgement" : "withdrawal")
                                + " counts, but would not survive a restart",
                        "see incident_activity_not_stored in the agent's log"));
    }

    /** A user who is authorized by their login cannot write in another name. */
    private static String author(RoutingContext request, JsonObject body) {
        WriteAuthorizer.Granted grant = WriteRequests.grantOf(request);
        String given = text(body, "author");
        return grant.byToken() && !given.isEmpty() ? given : Objects.requireNonNullElse(grant.user(), "");
    }

    /** A superseded ID is not followed, because it is matched by time and could lead to a later incident. */
    private @Nullable Incident find(String idOrCluster) {
        Incident incident = board.picture().find(idOrCluster);
        return incident != null ? incident : board.open(idOrCluster);
    }

    private static void validate(JsonObject body, List<String> fields) {
        if (!fields.containsAll(body.fieldNames())) {
            throw new MaintenanceException(Kind.INVALID, "invalid field", "send only " + String.join(", ", fields));
        }
        for (String field : TEXT_FIELDS) {
            Object value = Objects.requireNonNullElse(body.getValue(field), "");
            if (!(value instanceof String text && TEXT.matcher(text).matches())) {
                throw new MaintenanceException(
                        Kind.INVALID,
                        "invalid value of \"" + field + "\"",
                        "expected one line of at most 200 printable characters");
            }
        }
    }

    private static String text(JsonObject body, String field) {
        return Objects.requireNonNullElse(body.getString(field), "").strip();
    }

    private static Future<Answer> refusal(int status, String error, String remedy) {
        return Future.succeededFuture(Answer.refusal(status, error, remedy));
    }
}
