package io.quorumwatch.notify;

import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * All that the pipeline knows of one kind of receiver: its delivery protocol, what a message looks like, and how it is posted. The defaults
 * suit a service that shows each message to people.
 */
public interface Integration {

    /** Why a firing alert is sent. */
    enum Occasion {
        FIRST("Firing"),
        UPDATE("Updated"),
        REMINDER("Reminder");

        private final String title;

        Occasion(String title) {
            this.title = title;
        }

        /** For example, "Firing (page)" or "Resolved". */
        public String title(Alert alert) {
            return alert.resolved() ? "Resolved" : title(alert.severity());
        }

        String title(Severity severity) {
            return title + " (" + severity.word() + ")";
        }
    }

    /** How a message travels. */
    enum Protocol {
        HTTP,
        SMTP
    }

    /** The body and the additional headers of one request. */
    record Request(String body, Map<String, String> headers) {}

    /** Who reads its messages, and whom they wake. */
    ReceiverRole role();

    /** Renders one alert. */
    String render(Alert alert, Occasion occasion, ClusterContext context, Instant now);

    /** Returns the rules by which the alerts of this outbox are delivered. */
    DeliveryProtocol delivery(Outbox outbox, Transport transport);

    /**
     * What a receiver has revealed in a test.
     *
     * @param clockOffset by how much its clock is ahead, if that matters
     * @param routedTo the receivers to which it passes the alert on; empty if it names none
     * @param muted whether it has silenced or inhibited the alert
     */
    record TestReply(Duration clockOffset, List<String> routedTo, boolean muted) {
        public static final TestReply NOTHING = new TestReply(Duration.ZERO, List.of(), false);
    }

    /** Sends the alert of {@code notify test}. */
    default Future<TestReply> sendTest(
            Transport transport, Destination destination, Alert firing, ClusterContext context, AgentClock clock) {
        Alert resolved = firing.resolve(firing.content().resolvedAs(Resolution.RECOVERED, clock.wall()));
        return transport
                .post(destination, render(firing, Occasion.FIRST, context, clock.wall()))
                .compose(opened -> role().isReadByPeople()
                        ? Future.succeededFuture(opened)
                        : transport.post(destination, render(resolved, Occasion.FIRST, context, clock.wall())))
                .map(TestReply.NOTHING);
    }

    /** The alerts that it can have for one cluster. */
    default List<Channel> channels() {
        return Channel.AUDIENCES;
    }

    /** Whether its secret selects the service that gets a message, as a routing key does. */
    default boolean routesBySecret() {
        return false;
    }

    default Protocol protocol() {
        return Protocol.HTTP;
    }

    /** What selects the readers besides the URL, or "". It may be secret. */
    default String address() {
        return "";
    }

    /** What names the receiver among those of one server, or "" to use its position. */
    default String displayName() {
        return "";
    }

    /** Returns the URL to post to, given the configured one. */
    default String postUrl(String configured) {
        return configured;
    }

    /** Adds parameters that have no part in the receiver's identity. */
    default URI requestUrl(URI destination) {
        return destination;
    }

    /** Whether a successful response means that the message has arrived. */
    default boolean confirmsDelivery() {
        return true;
    }

    /** Returns how long to wait when a response asks for this long. */
    default Duration retryAfter(Duration requested) {
        return requested;
    }

    /** Returns the request for a message. The secret is added only here, so that it is neither stored nor logged; it may be empty. */
    default Request request(String message, String secret) {
        return new Request(message, Map.of());
    }

    /** The time that it needs between two requests. */
    default Duration minInterval() {
        return Duration.ofSeconds(1);
    }

    /** The wait after status 429 without {@code Retry-After}. */
    default Duration throttleDelay() {
        return Duration.ZERO;
    }

    /** Returns what an error status says about the message. Those left out are usually about the connection or the credentials. */
    default Scope scope(int status) {
        return status / 100 == 4 && !List.of(401, 407, 408, 429).contains(status) ? Scope.REJECTED : Scope.UNCERTAIN;
    }

    /** Explains an error status in a few words, or returns "". Error pages may echo credentials, so the body is not quoted by default. */
    default String explain(int status, String startOfBody) {
        return switch (status) {
            case 301, 302, 303, 307, 308 -> "redirects are not followed; check the URL";
            case 401, 403 -> "check the credentials";
            case 404 -> "check the URL";
            case 407 -> "check the proxy credentials";
            case 429 -> "rate limited";
            default -> "";
        };
    }

    /** Whether {@link #explain} uses the body, which is otherwise not waited for. */
    default boolean explainsFromBody() {
        return false;
    }

    /** The wait before a rejected message is sent again. It starts short, because a proxy may return 404 during a deployment. */
    default Duration rejectionDelay(int earlierRejections) {
        return Duration.ofSeconds(Math.min(60, 1L << Math.min(earlierRejections, 6)));
    }
}
