package io.quorumwatch.source.check;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** An HTTP check that exchanges basic credentials for a token, and keeps the token until the server rejects it. */
final class LoginCheck implements Check {

    private final HttpCheck http;
    private @Nullable String token;

    LoginCheck(CheckSpec spec) {
        http = new HttpCheck(spec);
    }

    @Override
    public Future<CheckResult> run(CheckRun run) {
        String user = run.endpoint().access().basicUser();
        String login = run.endpoint()
                .path()
                .replace(http.spec().http().path(), http.spec().http().login());
        return http.send(run, token)
                .compose(response -> user == null
                                || !response.matches(http.spec().http().loginAfter())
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
