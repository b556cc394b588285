package io.quorumwatch.web;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Keeps pages of other sites from listening in. Browsers let any page open a WebSocket anywhere, and only say where it comes from;
 * clients that are no browsers say nothing and pass.
 */
final class SameOrigin implements Handler<RoutingContext> {

    @Override
    public void handle(RoutingContext request) {
        if (allows(request.request())) {
            request.next();
        } else {
            Answer.refusal(403, "cross-origin subscriptions are not allowed", "connect from the agent's own origin")
                    .to(request.request());
        }
    }

    static boolean allows(HttpServerRequest request) {
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return origin == null || authority(origin).equals(host(request.getHeader(HttpHeaders.HOST)));
    }

    private static String authority(String origin) {
        try {
            String authority = URI.create(origin).getRawAuthority();
            return authority == null ? "" : authority.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException noUri) {
            return "";
        }
    }

    private static String host(@Nullable String host) {
        return host == null ? "?" : host.toLowerCase(Locale.ROOT);
    }
}
