package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.restart.AdviceLine;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The requests about one member's restart. They throw only for a mistake that waiting cannot correct. */
record RestartRequests(AgentAddress agent, WriteToken token, String holder) {

    /** The exit code when the agent gives no advice. */
    static final int NO_ADVICE = 3;

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    /** A member of a cluster, by their configured names. */
    record Member(String cluster, String name) {

        @Override
        public String toString() {
            return cluster + " " + name;
        }
    }

    /** The result of a request; {@code json} is null if the agent gave none. */
    record Outcome(int exitCode, String text, @Nullable JsonNode json) {

        boolean isOk() {
            return exitCode == ExitCode.OK;
        }

        /** Turns a failure that may pass, such as an unreachable agent, into an outcome. */
        static Outcome of(Supplier<Outcome> request) {
            try {
                return request.get();
            } catch (CommandFailure failure) {
                if (failure.exitCode() == ExitCode.USAGE) {
                    throw failure;
                }
                return new Outcome(NO_ADVICE, String.valueOf(failure.getMessage()), null);
            }
        }
    }

    static String clusterPath(String cluster) {
        return "/api/v1/clusters/" + AgentAddress.encode(cluster);
    }

    Outcome check(Member member) {
        String path = clusterPath(member.cluster()) + "/safe-to-restart?member=" + AgentAddress.encode(member.name());
        return Outcome.of(() -> advice(member, agent.get(path), 200));
    }

    Outcome reserve(Member member, String duration, boolean silence) {
        return reserve(member, silence ? claim(duration).put("silence", true) : claim(duration));
    }

    /** Only status 201 confirms a reservation. */
    private Outcome reserve(Member member, ObjectNode claim) {
        return Outcome.of(() -> advice(member, write("POST", member, "", claim), 201));
    }

    /** Reserves with silence, for however many restarts. */
    Outcome reserveUntilRelease(Member member, String duration) {
        return reserve(member, claim(duration).put("silence", true).put("until_release", true));
    }

    private ObjectNode claim(String duration) {
        return JsonNodeFactory.instance.objectNode().put("for", duration).put("holder", holder);
    }

    Outcome release(Member member, boolean force) {
        return Outcome.of(() -> {
            AgentAddress.Reply reply =
                    write("DELETE", member, force ? "" : "?holder=" + AgentAddress.encode(holder), null);
            JsonNode body = reply.body();
            if (!body.has("released")) {
                return new Outcome(reply.status() == 409 ? ExitCode.FAILED : NO_ADVICE, reply.error(), null);
            }
            String text = body.path("released").asBoolean()
                    ? "Released the reservation of " + member.name() + "."
                    : member.name() + " has no reservation.";
            boolean unconfirmed = body.path("unconfirmed_agents").asInt() > 0;
            return new Outcome(
                    ExitCode.OK,
                    text + (unconfirmed ? " Some agents will receive this after reconnecting." : ""),
                    body);
        });
    }

    /** Returns who has reserved this member according to its advice, or null. */
    private static @Nullable String holderOf(Member member, @Nullable JsonNode advice) {
        return advice != null && advice.at("/reservation/member").asText().equals(member.name())
                ? advice.at("/reservation/holder").asText()
                : null;
    }

    private AgentAddress.Reply write(String method, Member member, String query, @Nullable JsonNode body) {
        String path = clusterPath(member.cluster()) + "/reservations/" + AgentAddress.encode(member.name()) + query;
        AgentAddress.Reply reply = agent.write(method, path, body, token.read(), WRITE_TIMEOUT);
        if (reply.status() / 100 == 4 && !(method.equals("DELETE") && reply.status() == 409)) {
            // Waiting does not help with any of these.
            boolean denied = reply.status() == 401 || reply.status() == 403;
            throw CommandFailure.usage(
                    member + ": " + reply.error() + (denied ? ". Reservations need the write token" : ""));
        }
        return reply;
    }

    private static Outcome advice(Member member, AgentAddress.Reply reply, int statusIfSafe) {
        JsonNode body = reply.body();
        if (reply.status() == 400 || reply.status() == 404) {
            throw CommandFailure.usage(member + ": " + body.path("error").asText("not found") + "; "
                    + body.path("remedy").asText("check the names and --url"));
        }
        if (reply.status() == 503 && body.has("remedy")) {
            return new Outcome(NO_ADVICE, reply.error(), null);
        }
        boolean safe = body.path("safe").booleanValue();
        if (reply.status() != (safe ? statusIfSafe : 200) || !body.path("safe").isBoolean()) {
            return new Outcome(NO_ADVICE, "the response has no restart advice (HTTP " + reply.status() + ")", null);
        }
        String reservedBy = safe ? holderOf(member, body) : null;
        String text = AdviceLine.of(
                        member.name(),
                        safe,
                        body.path("reason").asText(),
                        body.path("message").asText(),
                        body.path("leads").asBoolean())
                + (reservedBy == null
                        ? ""
                        : " Reserved by " + reservedBy + " until "
                                + body.at("/reservation/until").asText() + ".");
        return new Outcome(safe ? ExitCode.OK : ExitCode.FAILED, text.strip(), body);
    }
}
