package io.quorumwatch.web;

import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/**
 * The user of a request, as verified against the agent's own passwords. A proxy's login is never trusted.
 *
 * @param user null if the request has no valid login
 * @param busy whether the password could not be checked now
 */
record Login(@Nullable String user, boolean busy) {

    static final Login NONE = new Login(null, false);

    private static final String KEY = Login.class.getName();

    /** Makes the server's users available to the API. A host's router has none. */
    static void mount(Router router, BasicAuth auth) {
        router.route("/api/v1/*").handler(request -> request.put(KEY, auth).next());
    }

    static Future<Login> of(RoutingContext request) {
        BasicAuth auth = request.get(KEY);
        String header = request.request().getHeader(HttpHeaders.AUTHORIZATION);
        if (auth == null || auth.open() || header == null) {
            return Future.succeededFuture(NONE);
        }
        Future<BasicAuth.Outcome> checked =
                auth.remembers(header) ? Future.succeededFuture(BasicAuth.Outcome.GRANTED) : auth.check(header);
        return checked.otherwise(BasicAuth.Outcome.BUSY)
                .map(outcome -> new Login(
                        outcome == BasicAuth.Outcome.GRANTED ? BasicAuth.userOf(header) : null,
                        outcome == BasicAuth.Outcome.BUSY));
    }

    boolean mayAcknowledge(RoutingContext request) {
        return user != null && WriteSettings.of(request).acknowledgeUsers().contains(user);
    }
}
