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
    private static final String FLEET = "/api/v1/fleet";

    private final AgentAddress agent;
    private final HostAddresses addresses = new HostAddresses();

    /** A member and the host in its URL, which is null if that says nothing about where it runs. */
    private record Placed(Member member, @Nullable String server) {}

    /**
     * What was found on a host.
     *
     * @param members in the order of their clusters' names
     * @param otherClusters the watched clusters without such a member. One may still run there under an address that was not given
     */
    record Found(List<Member> members, List<String> otherClusters) {}

    private HostMembers(AgentAddress agent) {
        this.agent = agent;
    }

    /**
     * Matches every watched member against the host.
     *
     * @param hosts the names and addresses of one host
     * @throws CommandFailure if there is no member, or if there may be more
     */
    static Found find(AgentAddress agent, List<String> hosts) {
        return new HostMembers(agent).on(hosts);
    }

    private Found on(List<String> hosts) {
        String self = joinedAgent();
        List<Placed> all = clusters().flatMap(each -> membersOf(each, self)).toList();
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
        List<String> otherClusters = all.stream()
                .map(each -> each.member().cluster())
                .distinct()
                .filter(cluster ->
                        members.stream().noneMatch(each -> each.cluster().equals(cluster)))
                .sorted()
                .toList();
        return new Found(members, otherClusters);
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
            throw CommandFailure.failed("the host of " + placed.member()
                    + " is unknown, because it is a pod, has no network address, is on another agent's loopback,"
                    + " or is watched by an agent before 0.15.0; ask for each member by its name");
        }
        return hosts.stream().anyMatch(host -> addresses.isOn(server, host));
    }

    /** Returns the agent's name. Until it has joined its fleet, it does not list the clusters that only others have configured. */
    private String joinedAgent() {
        AgentAddress.Reply reply = agent.get(FLEET);
        if (!reply.body().has("joined")) {
            throw agent.noAgent(FLEET, reply.status());
        }
        if (!reply.body().path("joined").asBoolean()) {
            throw CommandFailure.failed("the agent has not joined its fleet, so it may not know all members");
        }
        return reply.body().path("agent").asText();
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

    private Stream<Placed> membersOf(String cluster, String self) {
        AgentAddress.Reply reply = agent.get(RestartRequests.clusterPath(cluster));
        JsonNode members = reply.body().path("members");
        if (reply.status() != 200 || members.isEmpty()) {
            throw CommandFailure.failed("the members of " + cluster + " are unknown: "
                    + (reply.status() == 200 ? "the agent has found none" : reply.error()));
        }
        JsonNode watchers = reply.body().path("agents");
        boolean watchedHere = watchers.isEmpty()
                || JsonStreams.values(watchers).anyMatch(each -> each.asText().equals(self));
        return JsonStreams.values(members)
                .map(each -> new Placed(new Member(cluster, each.path("name").asText()), serverOf(each, watchedHere)));
    }

    /** A member on loopback runs where its agent does. An agent before 0.15.0 does not say whether a member is a pod. */
    private @Nullable String serverOf(JsonNode member, boolean watchedHere) {
        String address = member.path("address").asText("");
        if (member.path("pod").asBoolean(true) || !address.startsWith("http")) {
            return null;
        }
        // A path may be redacted, and is then no valid URI.
        String server = UrlHost.host(URI.create(address.replaceFirst("^(\\w+://)(?:[^/]*@)?([^/?]*).*", "$1$2")));
        if (server == null || !addresses.isLocalEverywhere(server)) {
            return server;
        }
        if (!watchedHere) {
            return null;
        }
        return addresses.isLoopback(server) && addresses.isLoopback(agent.host()) ? server : agent.host();
    }
}
