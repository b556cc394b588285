package io.quorumwatch.profile.etcd;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.source.check.TokenLogin;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbePlan.GrpcLayout;
import io.quorumwatch.source.scrape.probe.ProbePlan.Listener;
import io.quorumwatch.source.scrape.probe.ProbePlan.Request;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The requests that the agent sends to etcd's API. None of them changes keys, members or alarms.
 *
 * <p>While the cluster is healthy, the members are asked in turn for the member list and the alarms. After a fault or a change, and for restart
 * advice, every member is asked.
 */
final class EtcdApi implements ProbePlan.MemberList {

    /** Gets a 404 without touching Raft or the database, so it tests only the connection. In 3.6, even /version waits for the database. */
    static final Request CONNECT = new Request("connect", "v3/", null);

    static final Request MEMBERS = new Request("members", "v3/cluster/member/list", "{}");
    static final Request HEALTH = new Request("health", "health", null);
    static final Request STATUS = new Request("status", "v3/maintenance/status", "{}");

    /** Replaces /health over gRPC: a linearizable count of the key {@code health}. */
    static final Request READ = new Request("read", "v3/kv/range", "{\"key\":\"aGVhbHRo\",\"count_only\":true}");

    /** Goes through the Raft log, so on an idle cluster it also exposes a stalled apply loop, here or in any later linearizable read. */
    static final Request ALARMS = new Request("alarms", "v3/maintenance/alarm", "{\"action\":\"GET\"}");

    private static final TokenLogin LOGIN = new TokenLogin(
            "v3/auth/authenticate",
            List.of("invalid auth token", "user name is empty", "revision of auth store is old"));

    /** Requests that block without a quorum come after the member list. */
    static final ProbePlan PLAN =
            new ProbePlan(List.of(CONNECT, MEMBERS, HEALTH, STATUS, ALARMS), LOGIN, new EtcdApi(), null);

    private static final ObjectReader JSON = new ObjectMapper().readerFor(JsonNode.class);

    /** Those of k3s and RKE2, OpenShift's and Talos's. */
    private static final GrpcLayout USUAL_PORTS = new GrpcLayout(
            2379,
            List.of(
                    new Listener("http", 2381),
                    new Listener("https", 9978),
                    new Listener("https", 2381),
                    new Listener("https", 2383)),
            "etcd serves metrics at --listen-metrics-urls and --listen-client-http-urls: port 9978 on OpenShift, port 2383 on Talos, and "
                    + "port 2381 on k3s and RKE2, whose servers need --etcd-expose-metrics");

    static ProbePlan overGrpc(int port) {
        return new ProbePlan(
                List.of(CONNECT, MEMBERS, READ, STATUS, ALARMS),
                LOGIN,
                new EtcdApi(),
                new ProbePlan.Grpc(port, new EtcdTranscoder()));
    }

    @Override
    public GrpcLayout grpcLayout() {
        return USUAL_PORTS;
    }

    /** Whether any member in the list has more than one peer URL. */
    static boolean listsSeveralPeerUrls(ProbeResult result) {
        return JsonStreams.values(parse(result.responses().get(MEMBERS.name())).path("members"))
                .anyMatch(member -> member.path("peerURLs").size() > 1);
    }

    /** Returns a missing node unless the response has a JSON body. */
    static JsonNode parse(@Nullable Response response) {
        try {
            return response == null ? JSON.missingNode() : JSON.readTree(response.body());
        } catch (JacksonException malformed) {
            return JSON.missingNode();
        }
    }

    @Override
    public Request request() {
        return MEMBERS;
    }

    @Override
    public List<Request> consensusRequests() {
        return List.of(ALARMS);
    }

    @Override
    public @Nullable String steadyState(ProbeResult result) {
        ProbeReport report = ProbeReport.of(result);
        return Objects.equals(report.healthy(), true) && List.of().equals(report.alarms()) && report.members() != null
                ? report.clusterId()
                        + parse(result.responses().get(MEMBERS.name())).path("members")
                : null;
    }

    @Override
    public Map<String, List<String>> urls(ProbeResult result) {
        Map<String, List<String>> urls = new HashMap<>();
        for (JsonNode member : parse(result.responses().get(MEMBERS.name())).path("members")) {
            String id = ProbeReport.id(member.path("ID").asText());
            if (id != null) {
                urls.put(
                        id,
                        JsonStreams.values(member.path("clientURLs"))
                                .map(JsonNode::asText)
                                .toList());
            }
        }
        return urls;
    }

    @Override
    public @Nullable List<URI> tlsPeerUrls(ProbeResult result) {
        List<Peer> members = ProbeReport.membersOf(result);
        return members == null
                ? null
                : members.stream()
                        .filter(Peer::usesTls)
                        .map(peer -> URI.create(Objects.requireNonNull(peer.peerUrl())))
                        .toList();
    }
}
