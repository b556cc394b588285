package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.roll.RollAgent;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agent's API as a roll sees it. This part is the same for members and hosts. */
abstract class RollRequests implements RollAgent {

    final AgentAddress agent;
    private final WriteToken token;

    RollRequests(AgentAddress agent, WriteToken token) {
        this.agent = agent;
        this.token = token;
    }

    @Override
    public final Cluster cluster(String name) {
        return parse(name, agent.get(RestartRequests.clusterPath(name)));
    }

    /** Unlike {@link #cluster}, which is retried, it takes an unknown name for a mistake. */
    final List<String> memberNames(String cluster) {
        AgentAddress.Reply reply = agent.get(RestartRequests.clusterPath(cluster));
        if (reply.isUnknownName()) {
            throw CommandFailure.usage(cluster + ": " + reply.error());
        }
        return List.copyOf(parse(cluster, reply).members().keySet());
    }

    private static Cluster parse(String name, AgentAddress.Reply reply) {
        JsonNode body = reply.body();
        if (reply.status() != 200 || body.path("members").isEmpty()) {
            throw CommandFailure.failed("the members of " + name + " are unknown: "
                    + (reply.status() == 200 ? "the agent has found none" : reply.error()));
        }
        if (!body.has("needs_handover")) {
            throw CommandFailure.failed("the agent that watches " + name + " is older than 0.16.0; upgrade it");
        }
        Map<String, Scrape> members = new LinkedHashMap<>();
        body.path("members")
                .forEach(each -> members.put(
                        each.path("name").asText(),
                        new Scrape(each.path("asked_at").asText(""), problem(each))));
        return new Cluster(body.path("needs_handover").asBoolean(), texts(body.path("leaders")), members);
    }

    /** A member counts as serving for a few failed scrapes. A learner never serves clients. */
    private static @Nullable String problem(JsonNode member) {
        String state =
                member.at("/serving/reason").asText(member.at("/serving/state").asText("unknown"));
        boolean back = state.equals("serving") || state.equals("learner");
        return back ? member.path("failure").textValue() : state;
    }

    final RestartRequests requests(String holder) {
        return new RestartRequests(agent, token, holder);
    }

    /** Returns the agent's response, be it yes or no, and throws if there is none. */
    static JsonNode answer(Outcome outcome) {
        if (outcome.json() == null) {
            throw CommandFailure.failed(outcome.text());
        }
        return outcome.json();
    }

    static void requireOk(Outcome outcome) {
        if (!outcome.isOk()) {
            throw CommandFailure.failed(outcome.text());
        }
    }

    /** If another holder has the reservation, this one has none left. */
    static void requireReleased(Outcome outcome) {
        if (outcome.exitCode() != ExitCode.FAILED) {
            requireOk(outcome);
        }
    }

    static List<Refusal> refusals(Stream<JsonNode> advice) {
        return advice.filter(each -> !each.path("safe").asBoolean())
                .map(each -> new Refusal(
                        member(each),
                        each.path("reason").asText(),
                        each.path("voters").asInt(),
                        each.path("majority").asInt(),
                        texts(each.path("blocking"))))
                .toList();
    }

    static Member member(JsonNode json) {
        return new Member(json.path("cluster").asText(), json.path("member").asText());
    }

    static String seconds(Duration length) {
        return length.toSeconds() + "s";
    }

    private static List<String> texts(JsonNode array) {
        return JsonStreams.values(array).map(JsonNode::asText).toList();
    }
}
