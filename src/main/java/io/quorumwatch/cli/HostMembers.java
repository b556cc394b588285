package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.RestartRequests.Member;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.check.ReadableNames;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.internal.JsonStreams;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the watched members that run on a host. It fails if it cannot place one, because that member's restart would go unchecked. */
final class HostMembers {

    private static final String CLUSTERS = "/api/v1/clusters";

    private final AgentAddress agent;
    private final HostAddresses addresses = new HostAddresses();

    /** A member and the host in its URL, which is null if that says nothing about where it runs. */
    private record Placed(Member member, @Nullable String server, boolean inGroup) {}

    private HostMembers(AgentAddress agent) {
        this.agent = agent;
    }

    /**
     * Returns the members in the order of their clusters' names.
     *
     * @param hosts the names and addresses of one host
     * @throws CommandFailure if there is no member, or if there may be more
     */
    static List<Member> find(AgentAddress agent, List<String> hosts) {
        return new HostMembers(agent).on(hosts);
    }

    private List<Member> on(List<String> hosts) {
        List<Placed> all = clusters().flatMap(this::membersOf).toList();
        // A member that is named after the host shows another of its addresses.
        List<String> names = Stream.concat(
                        hosts.stream(),
                        all.stream()
                                .filter(each -> isNamedAfter(each, hosts))
                                .flatMap(each -> Stream.ofNullable(each.server())))
                .distinct()
                .toList();
        names.forEach(addresses::requireResolvable);
        List<Member> members = all.stream()
                .filter(each -> isNamedAfter(each, hosts) || runsOn(each, names))
                .map(Placed::member)
                .sorted(Comparator.comparing(Member::cluster).thenComparing(Member::name))
                .toList();
        if (members.isEmpty()) {
            throw CommandFailure.usage("--host: no watched member runs on " + String.join(" or ", hosts)
                    + "; give the name or address by which the agent reaches it");
        }
        return members;
    }

    private static boolean isNamedAfter(Placed placed, List<String> hosts) {
        String name = placed.member().name();
        return hosts.stream()
                .anyMatch(host ->
                        host.equalsIgnoreCase(name) || host.equalsIgnoreCase(ReadableNames.withoutSuffix(name)));
    }

    private boolean runsOn(Placed placed, List<String> hosts) {
        String server = placed.server();
        if (server == null) {
            if (placed.inGroup()) {
                throw CommandFailure.failed(
                        "the host of " + placed.member()
                                + " is unknown, because it is a pod or has no network address; ask for each member by its name");
            }
            return false;
        }
        return hosts.stream().anyMatch(host -> addresses.isOn(server, host));
    }

    private Stream<String> clusters() {
        AgentAddress.Reply reply = agent.get(CLUSTERS);
        if (!reply.body().path("clusters").isArray()) {
            throw agent.noAgent(CLUSTERS, reply.status());
        }
        if (reply.body().path("starting").asBoolean()) {
            throw CommandFailure.failed("the agent is starting, and does not know all members yet");
        }
        return JsonStreams.values(reply.body().path("clusters"))
                .map(each -> each.path("name").asText());
    }

    private Stream<Placed> membersOf(String cluster) {
        AgentAddress.Reply reply = agent.get(RestartRequests.clusterPath(cluster));
        JsonNode members = reply.body().path("members");
        if (reply.status() != 200 || members.isEmpty()) {
            throw CommandFailure.failed("the members of " + cluster + " are unknown: "
                    + (reply.status() == 200 ? "the agent has found none" : reply.error()));
        }
        return JsonStreams.values(members)
                .map(each -> new Placed(
                        new Member(cluster, each.path("name").asText()),
                        serverOf(each),
                        each.path("in_group").asBoolean(true)));
    }

    /** A member on loopback runs where the agent does. */
    private @Nullable String serverOf(JsonNode member) {
        String address = member.path("address").asText("");
        if (member.path("pod").asBoolean() || !address.startsWith("http")) {
            return null;
        }
        // A path may be redacted, and is then no valid URI.
        String server = UrlHost.host(URI.create(address.replaceFirst("^(\\w+://)(?:[^/]*@)?([^/?]*).*", "$1$2")));
        return server != null && addresses.isLoopback(server) && !addresses.isLoopback(agent.host())
                ? agent.host()
                : server;
    }
}
