package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The requests of a roll over hosts. */
final class HostRollRequests extends RollRequests {

    private final List<String> clusters;

    /** @param clusters the only clusters on the hosts; empty if the user has not named them */
    HostRollRequests(AgentAddress agent, WriteToken token, List<String> clusters) {
        super(agent, token);
        this.clusters = clusters;
    }

    @Override
    public Target target(String name) {
        JsonNode members = answer(client(name, "").describe()).path("members");
        return new Target(
                name,
                name,
                JsonStreams.values(members).map(RollRequests::member).toList(),
                List.of());
    }

    @Override
    public Advice check(String target) {
        return advice(client(target, "").check());
    }

    @Override
    public Advice reserve(String target, String holder, Duration length) {
        return advice(client(target, holder).reserve(seconds(length), true));
    }

    @Override
    public void renew(String target, String holder, Duration length) {
        requireOk(client(target, holder).renew(seconds(length)));
    }

    @Override
    public void release(String target, String holder) {
        requireReleased(client(target, holder).release(false));
    }

    private HostClient client(String host, String holder) {
        return new HostClient(requests(holder), List.of(host), clusters);
    }

    private static Advice advice(Outcome outcome) {
        JsonNode json = answer(outcome);
        Stream<JsonNode> parts =
                Stream.of("members", "unplaced").flatMap(field -> JsonStreams.values(json.path(field)));
        return new Advice(outcome.isOk(), outcome.text(), HostClient.isFutile(outcome), refusals(parts));
    }
}
