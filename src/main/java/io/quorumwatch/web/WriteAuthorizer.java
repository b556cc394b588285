package io.quorumwatch.web;

import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may write. A write needs the token, because browsers never attach one on their own, and the password that Prometheus scrapes
 * with must not silence alerts or block restarts. Only the users in {@code http.acknowledge-users} may acknowledge without it.
 */
final class WriteAuthorizer {

    /** Carries the token where a login occupies {@code Authorization}. */
    private static final String TOKEN_HEADER = "X-Quorumwatch-Token";

    private static final String WRITE_KEY = "http.write-token-file";
    private static final String RESERVE_KEY = "http.reserve-token-file";

    private static final String SEND_TOKEN =
            "send the token in http.write-token-file as " + TOKEN_HEADER + ": TOKEN or Authorization: Bearer TOKEN";

    /** The result for one request. */
    sealed interface Decision {}

    /** The {@code user} is the verified login, if there is one. Without the token, it is what authorizes the write. */
    record Granted(@Nullable String user, boolean byToken, boolean onlyReserves) implements Decision {}

    /** An error response. */
    record Refused(int status, String error, String remedy) implements Decision {}

    private WriteAuthorizer() {}

    /** For a write that only the token authorizes. */
    static Future<Decision> byToken(RoutingContext request, @Nullable Path tokenFile) {
        if (tokenFile == null) {
            return refuse(403, "writes are disabled on this agent", "set http.write-token-file and reload it");
        }
        return isOwnOrigin(request) ? checkToken(request, tokenFile, Login.NONE) : refuseOrigin();
    }

    /** For a reservation, which the token in {@code http.reserve-token-file} authorizes too. */
    static Future<Decision> byEitherToken(
            RoutingContext request, @Nullable Path tokenFile, @Nullable Path reserveTokenFile) {
        if (reserveTokenFile == null) {
            return byToken(request, tokenFile);
        }
        if (!isOwnOrigin(request)) {
            return refuseOrigin();
        }
        Supplier<Future<Decision>> byReserveToken =
                () -> checkToken(request, reserveTokenFile, RESERVE_KEY, new Granted(null, true, true));
        if (tokenFile == null) {
            return byReserveToken.get();
        }
        // Either file may be the one that cannot be read, and that is not the caller's mistake.
        return checkToken(request, tokenFile, Login.NONE)
                .compose(first -> first instanceof Refused refused
                        ? byReserveToken
                                .get()
                                .map(second -> second instanceof Refused && refused.status() == 503 ? first : second)
                        : Future.succeededFuture(first));
    }

    /** For an acknowledgement. A token that is sent must be valid, even with a login. */
    static Future<Decision> byTokenOrLogin(RoutingContext request, @Nullable Path tokenFile) {
        if (!isOwnOrigin(request)) {
            return refuseOrigin();
        }
        return Login.of(request).compose(login -> {
            if (token(request.request()) == null) {
                return checkLogin(request, tokenFile, login);
            }
            return tokenFile == null ? byToken(request, null) : checkToken(request, tokenFile, login);
        });
    }

    private static Future<Decision> checkLogin(RoutingContext request, @Nullable Path tokenFile, Login login) {
        if (login.mayAcknowledge(request)) {
            return Future.succeededFuture(new Granted(login.user(), false, false));
        }
        if (login.busy()) {
            return refuse(503, "too many concurrent logins", "try again in a second");
        }
        String orToken = tokenFile == null ? "" : ", or " + SEND_TOKEN;
        if (WriteSettings.of(request).acknowledgeUsers().isEmpty()) {
            return byToken(request, tokenFile);
        }
        return login.user() == null
                ? refuse(
                        401,
                        "the Authorization header has no valid login",
                        "log in as one of http.acknowledge-users" + orToken)
                : refuse(
                        403,
                        "user " + login.user() + " is not in http.acknowledge-users",
                        "add the user there and reload the agent" + orToken);
    }

    private static Future<Decision> checkToken(RoutingContext request, Path tokenFile, Login login) {
        return checkToken(request, tokenFile, WRITE_KEY, new Granted(login.user(), true, false));
    }

    private static Future<Decision> checkToken(RoutingContext request, Path tokenFile, String key, Granted grant) {
        String token = token(request.request());
        if (token == null) {
            return refuse(401, "write token required", SEND_TOKEN);
        }
        String header = request.request().headers().contains(TOKEN_HEADER) ? TOKEN_HEADER : "Authorization";
        return BearerToken.matches(request.vertx(), token, tokenFile)
                .<Decision>map(matches -> matches
                        ? grant
                        : new Refused(
                                hasLogin(request.request()) ? 403 : 401,
                                "invalid token in the " + header + " header",
                                "use the token in the agent's " + key))
                .otherwise(new Refused(
                        503,
                        key + " cannot be read, is empty or has several lines",
                        "put the token on its only line, and make it readable for the agent"));
    }

    /** A browser forgets its login when a request that carried it gets status 401. */
    private static boolean hasLogin(HttpServerRequest request) {
        String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
        return authorization != null && BearerToken.of(authorization) == null;
    }

    /** Returns the token from either header, or null. */
    static @Nullable String token(HttpServerRequest request) {
        String own = request.getHeader(TOKEN_HEADER);
        return own != null ? own.strip() : BearerToken.of(request.getHeader(HttpHeaders.AUTHORIZATION));
    }

    /** A proxy may replace {@code Host}, so the origin of the external URL is the agent's too. */
    private static boolean isOwnOrigin(RoutingContext request) {
        URI external = WriteSettings.of(request).externalUrl();
        return SameOrigin.allows(request.request())
                || (external != null
                        && originOf(external).equalsIgnoreCase(request.request().getHeader(HttpHeaders.ORIGIN)));
    }

    /** Browsers omit the scheme's default port. */
    private static String originOf(URI url) {
        int defaultPort = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        boolean omitted = url.getPort() < 0 || url.getPort() == defaultPort;
        return url.getScheme() + "://" + url.getHost() + (omitted ? "" : ":" + url.getPort());
    }

    private static Future<Decision> refuseOrigin() {
        return refuse(
                403,
                "cross-origin writes are not allowed: the Origin header matches neither the Host header nor http.external-url",
                "set http.external-url to the address in the browser, or make the proxy pass on Host with its port");
    }

    private static Future<Decision> refuse(int status, String error, String remedy) {
        return Future.succeededFuture(new Refused(status, error, remedy));
    }
}
