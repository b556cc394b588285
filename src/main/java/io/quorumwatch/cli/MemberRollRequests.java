package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.state.host.Placement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The requests of a roll over the members of one cluster. */
final class MemberRollRequests extends RollRequests {

    private final String cluster;

    MemberRollRequests(AgentAddress agent, WriteToken token, String cluster) {
        super(agent, token);
        this.cluster = cluster;
    }

    @Override
    public Target target(String name) {
        List<String> names = memberNames(cluster);
        if (!names.contains(name)) {
            throw CommandFailure.usage(
                    "--members: " + cluster + " has no member " + name + ", only " + String.join(", ", names));
        }
        Member member = new Member(cluster, name);
        for (JsonNode host : answer(HostClient.list(agent)).path("hosts")) {
            for (JsonNode entry : host.path("members")) {
                if (member(entry).equals(member)) {
                    JsonNode address = host.path("declared").asBoolean() ? host.path("host") : entry.path("address");
                    return new Target(name, address.textValue(), List.of(member), dependents(host));
                }
            }
        }
        return new Target(name, null, List.of(member), List.of());
    }

    /** The list resolves no names, so it takes a machine with a name in one URL and an address in another for two hosts. */
    private List<Member> dependents(JsonNode listed) {
        String name = listed.path("host").asText();
        JsonNode host = Placement.isLoopback(Placement.normalize(name))
                ? listed
                : answer(new HostClient(requests(""), List.of(name), List.of()).describe());
        return JsonStreams.values(host.path("members"))
                .filter(each -> cluster.equals(each.path("store").textValue()))
                .map(RollRequests::member)
                .toList();
    }

    @Override
    public Advice check(String target) {
        return advice(requests("").check(named(target)));
    }

    @Override
    public Advice reserve(String target, String holder, Duration length) {
        return advice(requests(holder).reserveUntilRelease(named(target), seconds(length)));
    }

    /** A member has no route for this. Reserving again succeeds while it serves or is down, and a refusal keeps what is held. */
    @Override
    public void renew(String target, String holder, Duration length) {
        requireOk(requests(holder).reserveUntilRelease(named(target), seconds(length)));
    }

    @Override
    public void release(String target, String holder) {
        requireReleased(requests(holder).release(named(target), false));
    }

    private RestartRequests.Member named(String target) {
        return new RestartRequests.Member(cluster, target);
    }

    private static Advice advice(Outcome outcome) {
        return new Advice(outcome.isOk(), outcome.text(), false, refusals(Stream.of(answer(outcome))));
    }
}
