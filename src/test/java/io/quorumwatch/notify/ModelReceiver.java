package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a receiver does with the messages that it accepts: which alerts it has open, and with which severity. */
final class ModelReceiver {

    /** How it responds. */
    enum Mode {
        WORKS,
        DOWN,
        /** A gateway responds with 503 to everything. */
        UNAVAILABLE,
        /** It accepts the message, but the response is lost. */
        TIMES_OUT,
        /** Its URL was revoked, so it responds with 404. */
        REVOKED,
        /** It accepts triggers and drops them, as PagerDuty does in its own maintenance window. */
        DROPS_TRIGGERS
    }

    /**
     * One accepted message, or one alert of an Alertmanager request.
     *
     * @param key what the receiver identifies the alert by
     * @param severity null for a resolution
     */
    record Message(
            Instant at,
            String cluster,
            String key,
            @Nullable Severity severity,
            JsonObject json) {

        /** Returns its key with TIME in place of the time. */
        String keyForm() {
            return key.replaceFirst("/\\d{10}\\b", "/TIME");
        }

        @Override
        public String toString() {
            return cluster + " " + (severity == null ? "resolved" : severity.word());
        }
    }

    /** The subject of a mail, or the headline in a template. */
    /** The words before the cluster's name in a page that has left its fold. */
    private static final String REASON_TO_WAKE = "(?:[A-Z][a-z]+ [^:]+: )?";

    private static final Pattern HEADLINE =
            Pattern.compile("(?:Resolved|(?:Firing|Updated|Reminder) \\((\\w+)\\))[]:] " + REASON_TO_WAKE + "([^ :]+)");

    final Kind kind;
    final List<Message> messages = new ArrayList<>();

    /** The repeats that PagerDuty has merged into an open alert. They are not among the messages. */
    final List<Message> repeats = new ArrayList<>();

    Mode mode = Mode.WORKS;
    String routingKey = "a".repeat(32);

    /** The status for every request that mentions the cluster. */
    final Map<String, Integer> refused = new HashMap<>();

    boolean refusedResolutions;

    /** A routing key that gets status 400. */
    @Nullable
    String refusedKey;

    /** Whether a proxy in front of it admits only POST. */
    boolean refusesGet;

    /** By how much the {@code Date} of its responses is ahead, as behind a proxy with a wrong clock. */
    Duration dateOffset = Duration.ZERO;

    /** When the request left that is being observed. */
    Instant sentAt;

    /** Who sent that request, if the agents are independent. Each of them has its own incidents, and resolves only those in chat or mail. */
    String sender = "";

    Predicate<Message> silenced = alert -> false;
    Consumer<Message> observer = message -> {};
    int requests;

    private final ReceiverConfig config;
    private final AgentClock clock;
    private final Map<String, Message> latest = new TreeMap<>();

    private int taken;

    ModelReceiver(Kind kind, AgentClock clock) {
        this(ReceiverConfig.of(kind, "http://" + kind.key() + ".test/", null), clock);
    }

    ModelReceiver(ReceiverConfig config, AgentClock clock) {
        this.config = config;
        this.clock = clock;
        kind = config.kind();
    }

    ReceiverConfig config() {
        return config;
    }

    boolean isPager() {
        return kind == Kind.PAGERDUTY || kind == Kind.ALERTMANAGER;
    }

    boolean takesWarnings() {
        return !severity(config.minSeverity()).pages();
    }

    /** Returns the messages since the last call, as {@code CLUSTER SEVERITY} or {@code CLUSTER resolved}. */
    List<String> news() {
        List<Message> news = messages.subList(taken, messages.size());
        taken = messages.size();
        return news.stream().map(Message::toString).toList();
    }

    void skipNews() {
        taken = messages.size();
    }

    Message last() {
        return messages.get(messages.size() - 1);
    }

    List<Message> open() {
        return latest.values().stream()
                .filter(each -> each.severity() != null)
                .filter(each -> kind != Kind.ALERTMANAGER
                        || each.json().getInstant("endsAt").isAfter(clock.wall()))
                .toList();
    }

    /** Alertmanager keeps its alerts in memory. */
    void forget() {
        latest.clear();
    }

    /** Alertmanager lists the alerts that have not ended. */
    Future<String> listAlerts() {
        return refusesGet || (mode != Mode.WORKS && mode != Mode.TIMES_OUT)
                ? Future.failedFuture("no list")
                : Future.succeededFuture(
                        new JsonArray(open().stream().map(this::listed).toList()).encode());
    }

    private JsonObject listed(Message alert) {
        return alert.json()
                .copy()
                .put("status", JsonObject.of("state", silenced.test(alert) ? "suppressed" : "active"));
    }

    /** A person resolves the alert. */
    void closeByHand(Message alert) {
        latest.remove(alert.key());
        observer.accept(new Message(clock.wall(), alert.cluster(), alert.key(), null, alert.json()));
    }

    Transport.Response response() {
        return new Transport.Response(clock.wall().plus(dateOffset).truncatedTo(ChronoUnit.SECONDS));
    }

    Future<Void> post(Destination destination, String body, Instant leftAt, boolean repeat) {
        sentAt = leftAt;
        requests++;
        if (mode == Mode.DOWN) {
            return Future.failedFuture(new DeliveryFailure("connection refused", Scope.RECEIVER, Duration.ZERO));
        }
        if (mode == Mode.UNAVAILABLE || mode == Mode.REVOKED) {
            return failure(destination, mode == Mode.REVOKED ? 404 : 503);
        }
        if (destination.secret().equals(refusedKey)) {
            return failure(destination, 400);
        }
        List<Message> parsed = kind == Kind.ALERTMANAGER
                ? new JsonArray(body)
                        .stream().map(each -> alert((JsonObject) each)).toList()
                : List.of(message(new JsonObject(body), destination.secret()));
        for (Message each : parsed) {
            if (refusedResolutions && each.severity() == null) {
                return failure(destination, 502);
            }
            if (refused.containsKey(each.cluster())) {
                return failure(destination, refused.get(each.cluster()));
            }
        }
        for (Message each : parsed) {
            if ((mode == Mode.DROPS_TRIGGERS && each.severity() != null) || isEndInTheFuture(each)) {
                continue;
            }
            Message before = latest.put(isPager() ? each.key() : sender + each.key(), each);
            if (repeat && before != null && before.severity() != null) {
                repeats.add(each);
                continue;
            }
            messages.add(each);
            observer.accept(each);
        }
        return mode != Mode.TIMES_OUT
                ? Future.succeededFuture()
                : Future.failedFuture(new DeliveryFailure("no response", Scope.UNCERTAIN, Duration.ZERO));
    }

    /** Alertmanager keeps the later of two ends that have not passed yet, which is the expiry of the firing alert. */
    private boolean isEndInTheFuture(Message alert) {
        return kind == Kind.ALERTMANAGER
                && alert.severity() != null
                && latest.containsKey(alert.key())
                && !alert.json().getJsonObject("annotations").containsKey("unresolved");
    }

    private static Future<Void> failure(Destination destination, int status) {
        return Future.failedFuture(new DeliveryFailure(
                "status " + status, destination.receiver().integration().scope(status), Duration.ZERO));
    }

    private Message alert(JsonObject json) {
        JsonObject labels = json.getJsonObject("labels");
        assertThat(json.getInstant("startsAt")).isBeforeOrEqualTo(json.getInstant("endsAt"));
        boolean firing = json.getInstant("endsAt").isAfter(clock.wall());
        return new Message(
                clock.wall(),
                labels.getString("watched"),
                labels.encode(),
                firing ? severity(labels.getString("severity")) : null,
                json);
    }

    private Message message(JsonObject json, String secret) {
        Instant now = clock.wall();
        if (kind == Kind.EMAIL || config.template() != null) {
            Matcher headline = HEADLINE.matcher(kind == Kind.EMAIL ? json.getString("subject") : json.encode());
            assertThat(headline.find()).as(json.encode()).isTrue();
            Severity severity = headline.group(1) == null ? null : severity(headline.group(1));
            return new Message(now, headline.group(2), headline.group(2), severity, json);
        }
        if (kind == Kind.WEBHOOK) {
            boolean resolved = json.getString("state").equals("resolved");
            return new Message(
                    now,
                    cluster(json),
                    json.getString("id"),
                    resolved ? null : severity(json.getString("severity")),
                    json);
        }
        if (kind == Kind.PAGERDUTY) {
            JsonObject payload = json.getJsonObject("payload");
            return new Message(
                    now,
                    cluster(json),
                    secret.charAt(0) + " " + json.getString("dedup_key"),
                    payload == null
                            ? null
                            : severity(payload.getString("severity").replace("error", "page")),
                    json);
        }
        Matcher header = Pattern.compile("\\w+(?: \\((\\w+)\\))?: " + REASON_TO_WAKE + "([^ :]+).*")
                .matcher(json.getJsonArray("blocks")
                        .getJsonObject(0)
                        .getJsonObject("text")
                        .getString("text"));
        assertThat(header.matches()).isTrue();
        String audience = json.encode().contains("audience=security") ? "/security" : "";
        return new Message(
                now,
                header.group(2),
                header.group(2) + audience,
                header.group(1) == null ? null : severity(header.group(1)),
                json);
    }

    private static String cluster(JsonObject json) {
        return json.getString("dedup_key").split("/", -1)[1];
    }

    private static Severity severity(String name) {
        return Severity.valueOf(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return URI.create(config.url()).getHost();
    }
}
