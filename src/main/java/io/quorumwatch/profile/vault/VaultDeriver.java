package io.quorumwatch.profile.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.profile.reading.SecondLeaders;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the standbys of each active node, and finds one that leads a cluster of its own. */
public final class VaultDeriver implements Deriver {

    /**
     * What a node says of its cluster. A text that it does not report is empty.
     *
     * @param follows whether it is an unsealed standby with a working connection
     */
    private record Node(boolean leads, boolean follows, String clusterId, String leaderAddress) {

        static Node of(Look scrape) {
            JsonNode health = body(scrape, "health");
            return new Node(
                    !health.path("standby").asBoolean(true),
                    health.path("standby").asBoolean(false)
                            && !health.path("sealed").asBoolean(true)
                            && health.path("ha_connection_healthy").asBoolean(true),
                    health.path("cluster_id").asText(""),
                    body(scrape, "leader").path("leader_cluster_address").asText(""));
        }

        /** With {@code redact_addresses}, only the id distinguishes two sides. */
        boolean isOnSideOf(Node leader) {
            return clusterId.equals(leader.clusterId) && leaderAddress.equals(leader.leaderAddress);
        }
    }

    private static final String LISTS_MINORITY = "lists-minority";
    private static final String LAST_CONTACT = "vault_raft_leader_lastContact_count";

    private final LeaderAddressDeriver addresses = new LeaderAddressDeriver();
    private final SecondLeaders secondLeaders;
    private final LeaseChecks leaseChecks = new LeaseChecks();

    /** The nodes whose latest scrape succeeded. */
    private final Map<String, Node> nodes = new HashMap<>();

    private int configured;

    public VaultDeriver(ClusterConfig cluster) {
        configured = cluster.members().size();
        secondLeaders = new SecondLeaders(cluster);
    }

    @Override
    public Derivation derive(Look scrape, PageIndex page, boolean restarted) {
        Node node = Node.of(scrape);
        nodes.put(scrape.member().name(), node);
        if (!body(scrape, "health").path("initialized").asBoolean(true)) {
            secondLeaders.emptied(scrape);
        }
        double followers = node.leads() ? followers(node) : Double.NaN;
        SecondLeaders.Claim claim = new SecondLeaders.Claim(
                node.leads(), followers, node.clusterId().isEmpty() ? null : node.clusterId());
        Signals.Builder signals = addresses.derive(scrape, page, restarted).signals().toBuilder();
        signals.set(SecondLeaders.FOLLOWERS, followers);
        double checks = node.leads()
                ? page.samples(LAST_CONTACT).stream()
                        .mapToDouble(sample -> sample.value())
                        .sum()
                : Double.NaN;
        signals.set(
                SignalNames.LEASE_CHECKED_AFTER,
                leaseChecks.update(scrape.member().name(), checks, scrape.askedAt()));
        boolean stray = secondLeaders.update(scrape, claim, restarted);
        signals.set(SecondLeaders.ALONE, stray ? 1 : 0);
        if (stray) {
            // Otherwise it would count as the cluster as soon as no other node leads.
            signals.set(Signal.LEADS, 0);
        }
        return new Derivation(Scope.ALL, signals.build(), null, null);
    }

    @Override
    public MemberReading enrich(MemberReading reading, Look scrape, PageIndex page) {
        if (!(2 * reading.signals().get(Signal.COMMITTEE_SIZE) < configured)) {
            return reading;
        }
        Signals.Builder signals = reading.signals().toBuilder();
        signals.set(LISTS_MINORITY, 1);
        return reading.with(signals.build());
    }

    /** {@code NaN} if the standbys may as well be those of another active node. */
    private double followers(Node leader) {
        List<Node> side =
                nodes.values().stream().filter(node -> node.isOnSideOf(leader)).toList();
        return side.stream().filter(Node::leads).count() > 1
                ? Double.NaN
                : (double) side.stream().filter(Node::follows).count();
    }

    private static JsonNode body(Look scrape, String request) {
        JsonResponse response = scrape.responses().get(request);
        return response == null ? MissingNode.getInstance() : response.json();
    }

    @Override
    public void scrapeFailed(Look scrape) {
        nodes.remove(scrape.member().name());
        secondLeaders.failed(scrape);
    }

    @Override
    public void resume(Instant until, List<Verdict> active) {
        secondLeaders.resume(active);
    }

    @Override
    public void keepOnly(Set<String> members) {
        configured = members.size();
        addresses.keepOnly(members);
        leaseChecks.keepOnly(members);
        nodes.keySet().retainAll(members);
        secondLeaders.keepOnly(members);
    }
}
