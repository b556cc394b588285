package io.quorumwatch.source.check;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbePlan.Request;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Posts {@code name} and {@code password} to a path, and takes the {@code token} of the response, as etcd expects.
 *
 * @param after the statuses and parts of a body that ask for a login
 */
public record TokenLogin(String path, List<String> after) implements ProbePlan.Login {

    @Override
    public boolean isRequiredBy(Response response) {
        return HttpCheck.matches(response, after);
    }

    @Override
    public Request request(String user, String password) {
        return new Request("login", path, PrivateJson.encode(JsonObject.of("name", user, "password", password)));
    }

    @Override
    public @Nullable String token(Response response) {
        try {
            return PrivateJson.object(response.body()).getString("token");
        } catch (DecodeException malformed) {
            return null;
        }
    }
}
