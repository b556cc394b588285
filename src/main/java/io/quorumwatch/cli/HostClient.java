package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.agent.AgentAddress.Reply;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The requests about one host's restart. Like {@link RestartRequests}, they throw only for a mistake that waiting cannot correct.
 *
 * @param names names and addresses of the host
 * @param clusters the only clusters that run there; empty if the caller does not say
 */
record HostClient(RestartRequests requests, List<String> names, List<String> clusters) {

    private static final String HOSTS = "/api/v1/hosts";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Lists all hosts with their members and reservations. */
    static Outcome list(AgentAddress agent) {
        return Outcome.of(() -> new Outcome(ExitCode.OK, "", listed(agent)));
    }

    /** Whether no wait can end the refusal. */
    static boolean isFutile(Outcome refusal) {
        return refusal.json() != null && refusal.json().path("reason").asText().equals("several-members");
    }

    /** The host's members and reservation, as of the latest scheduled scrapes. */
    Outcome describe() {
        return Outcome.of(() -> {
            Reply reply = send("GET", "", List.of(), null);
            return reply.status() == 200 && reply.body().has("members")
                    ? new Outcome(ExitCode.OK, "", reply.body())
                    : failure(reply);
        });
    }

    Outcome check() {
        return Outcome.of(() -> advice(send("GET", "/safe-to-restart", List.of(), null), 200));
    }

    Outcome reserve(String duration, boolean silence) {
        return Outcome.of(() ->
                advice(send("POST", "/reservation", List.of(), claim(duration).put("silence", silence)), 201));
    }

    /** Extends the reservation without a check, so it approves nothing. */
    Outcome renew(String duration) {
        return Outcome.of(() -> {
            Reply reply = send("POST", "/reservation/renew", List.of(), claim(duration));
            JsonNode until = reply.body().at("/reservation/until");
            return reply.status() == 200 && until.isTextual()
                    ? new Outcome(
                            ExitCode.OK, names.get(0) + " is reserved until " + until.asText() + ".", reply.body())
                    : failure(reply);
        });
    }

    Outcome release(boolean force) {
        return Outcome.of(() -> {
            Reply reply = send(
                    "DELETE",
                    "/reservation",
                    List.of(force ? "force=true" : "holder=" + AgentAddress.encode(requests.holder())),
                    null);
            JsonNode body = reply.body();
            if (reply.status() != 200 || !body.has("released")) {
                return failure(reply);
            }
            String text = body.path("released").asBoolean()
                    ? "Released " + names.get(0) + "."
                            + (force ? "" : " Each of its members stays reserved until it serves.")
                    : names.get(0) + " has no reservation.";
            boolean unconfirmed = body.path("unconfirmed_agents").asInt() > 0;
            return new Outcome(
                    ExitCode.OK,
                    text + (unconfirmed ? " Some agents will receive this after reconnecting." : ""),
                    body);
        });
    }

    private ObjectNode claim(String duration) {
        return JsonNodeFactory.instance.objectNode().put("for", duration).put("holder", requests.holder());
    }

    private Reply send(String method, String suffix, List<String> parameters, @Nullable JsonNode body) {
        AgentAddress agent = requests.agent();
        String token = method.equals("GET") ? null : requests.token().read();
        HostNames resolver = new HostNames(agent, names);
        String path = path(resolver.among(listed(agent)), suffix, parameters);
        Reply reply = token == null ? agent.get(path, TIMEOUT) : agent.write(method, path, body, token, TIMEOUT);
        if (reply.status() == 404 && clusters.isEmpty() && resolver.unresolved().isPresent()) {
            throw CommandFailure.failed(
                    "the name " + resolver.unresolved().get() + " does not resolve here, and " + reply.error());
        }
        if (reply.status() / 100 == 4 && reply.status() != 409) {
            throw CommandFailure.usage("--host: " + reply.error());
        }
        return reply;
    }

    private String path(List<String> all, String suffix, List<String> parameters) {
        if (all.isEmpty()) {
            throw CommandFailure.usage("--host: no watched member runs on " + String.join(" or ", names)
                    + "; give the name or address by which the agent reaches it");
        }
        List<String> query = new ArrayList<>(parameters);
        all.stream().skip(1).forEach(alias -> query.add("alias=" + AgentAddress.encode(alias)));
        if (!clusters.isEmpty()) {
            query.add("clusters=" + clusters.stream().map(AgentAddress::encode).collect(Collectors.joining(",")));
        }
        return HOSTS + "/" + AgentAddress.encode(all.get(0)) + suffix
                + (query.isEmpty() ? "" : "?" + String.join("&", query));
    }

    private static JsonNode listed(AgentAddress agent) {
        Reply reply = agent.get(HOSTS);
        if (reply.status() == 404) {
            throw CommandFailure.failed("the agent does not know hosts; --host needs an agent of 0.16.0 or later");
        }
        if (reply.status() != 200 || !reply.body().path("hosts").isArray()) {
            throw CommandFailure.failed(reply.error());
        }
        return reply.body();
    }

    /** The status and the body must agree. */
    private static Outcome advice(Reply reply, int statusIfSafe) {
        JsonNode safe = reply.body().path("safe");
        if (!safe.isBoolean() || reply.status() != (safe.booleanValue() ? statusIfSafe : 409)) {
            // Without advice, 409 says that the agent cannot reserve at all.
            if (reply.status() == 409 && !safe.isBoolean()) {
                throw CommandFailure.usage("--host: " + reply.error());
            }
            return new Outcome(RestartRequests.NO_ADVICE, reply.error(), null);
        }
        return new Outcome(
                safe.booleanValue() ? ExitCode.OK : ExitCode.FAILED,
                reply.body().path("message").asText(),
                reply.body());
    }

    private static Outcome failure(Reply reply) {
        return new Outcome(reply.status() == 409 ? ExitCode.FAILED : RestartRequests.NO_ADVICE, reply.error(), null);
    }
}
