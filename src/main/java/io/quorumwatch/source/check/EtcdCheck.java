package io.quorumwatch.source.check;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An HTTP check of etcd's gateway, which takes a token instead of basic authentication. The token is kept until etcd rejects it. */
final class EtcdCheck implements Check {

    // etcd 3.4 also rejects a login that carries an Authorization header.
    private static final List<String> NEEDS_LOGIN =
            List.of("invalid auth token", "user name is empty", "revision of auth store is old");

    private final HttpCheck http;
    private @Nullable String token;

    EtcdCheck(CheckSpec spec) {
        http = new HttpCheck(spec);
    }

    @Override
    public Future<CheckResult> run(CheckRun run) {
        String user = run.endpoint().access().basicUser();
        String login = run.endpoint().path().replace(http.spec().http().path(), "/v3/auth/authenticate");
        return http.send(run, token)
                .compose(response -> user == null || !response.matches(NEEDS_LOGIN)
                        ? Future.succeededFuture(response)
                        : run.password()
                                .compose(password -> HttpCheck.send(
                                        run,
                                        "POST",
                                        login,
                                        JsonObject.of("name", user, "password", password)
                                                .encode(),
                                        ""))
                                .compose(granted -> {
                                    token = granted.status() == 200
                                            ? new JsonObject(granted.body()).getString("token")
                                            : null;
                                    return token == null ? Future.succeededFuture(granted) : http.send(run, token);
                                }))
                .map(http::result);
    }
}
