package io.quorumwatch.notify;

import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Sends single requests to receivers. Every call has a deadline, and no failure message contains a secret. */
public interface Transport {

    /** A receiver's current URL and its signing secret, routing key or password, which is empty if it has none. */
    record Destination(Receiver receiver, URI url, String secret) {

        /** Changes when messages would reach another service. A webhook's signing secret has no part in that. */
        public String fingerprint() {
            return Signature.fingerprint(url + " " + (receiver.integration().routesBySecret() ? secret : "")
                    + receiver.integration().address());
        }

        @Override
        public String toString() {
            return receiver.key();
        }
    }

    /**
     * What a receiver has replied.
     *
     * @param date the time by its clock, in whole seconds; null if it gave none
     */
    record Response(@Nullable Instant date) {

        static final Response UNDATED = new Response(null);
    }

    /** Reads the receiver's URL file and secret file. */
    Future<Destination> resolve(Receiver receiver);

    /** Sends a rendered message, and fails with a {@link DeliveryFailure} unless the receiver accepts it. */
    Future<Response> post(Destination destination, String message);

    /** Calls a dead man's switch. A transport without HTTP methods treats that as any message. */
    default Future<Void> beat(Destination destination, HeartbeatConfig config, String message) {
        return post(destination, message).mapEmpty();
    }

    /** Sends a request without any effect, to read the receiver's clock. Any status is a response. */
    default Future<Response> head(Destination destination) {
        return Future.succeededFuture(Response.UNDATED);
    }

    /** Reads the destination's URL with this further query parameter. Fails unless the status is 200 and the body is within the limit. */
    default Future<String> get(Destination destination, String parameter, int maxBytes) {
        return Future.failedFuture("GET is not supported");
    }

    /** Connects without sending a request. */
    Future<Void> probe(Destination destination);
}
