package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.Placement;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the other names of a host by resolving names where the command runs. The agent only compares them as text. Blocks. */
final class HostNames {

    private final HostAddresses addresses = new HostAddresses();
    private final AgentAddress agent;
    private final List<String> given;

    HostNames(AgentAddress agent, List<String> given) {
        this.agent = agent;
        this.given = given;
    }

    /**
     * Returns the given names, their addresses, and the names in the agent's list that lead to the same machine.
     *
     * @param list the body of {@code /api/v1/hosts}
     */
    List<String> among(JsonNode list) {
        Hosts hosts = Hosts.of(Stream.concat(
                        JsonStreams.values(list.path("hosts"))
                                .flatMap(host -> JsonStreams.values(host.path("members"))),
                        JsonStreams.values(list.path("members_without_host")))
                .map(HostNames::placement)
                .toList());
        // The agent's loopback is not this machine's, unless the agent runs here. An agent behind a container's
        // port rejects loopback names, so they are sent only if they can match a member.
        boolean agentIsLocal = addresses.isLoopback(agent.host())
                && hosts.all().stream().flatMap(host -> host.names().stream()).anyMatch(Placement::isLoopback);
        Predicate<String> meansTheSame = name -> agentIsLocal || !Placement.isLoopback(Placement.normalize(name));
        List<String> listed = hosts.all().stream()
                .flatMap(host -> host.names().stream())
                .filter(meansTheSame)
                .toList();
        List<String> own = Stream.concat(
                        given.stream(), hosts.find(given).names().stream().filter(meansTheSame))
                .toList();
        addresses.resolveAll(Stream.concat(listed.stream(), own.stream()).toList());
        Predicate<String> isOnHost = server -> own.stream().anyMatch(name -> addresses.isOn(server, name));
        Stream<String> resolved = Stream.concat(
                        given.stream(), Stream.of(agent.host()).filter(name -> !agentIsLocal && isOnHost.test(name)))
                .flatMap(name -> addresses.of(name).stream());
        return Stream.of(given.stream(), listed.stream().filter(isOnHost), resolved)
                .flatMap(names -> names)
                .filter(meansTheSame)
                .distinct()
                .toList();
    }

    /** Returns a given name that does not resolve here. */
    Optional<String> unresolved() {
        return given.stream().filter(name -> addresses.of(name).isEmpty()).findFirst();
    }

    private static Placement placement(JsonNode member) {
        return new Placement(
                member.path("cluster").asText(),
                member.path("member").asText(),
                member.path("declared_host").textValue(),
                member.path("address").textValue());
    }
}
