package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.profile.reading.SecondLeaders;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.state.member.GatewayFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Declares etcd's probes and adds membership, alarms and health to the readings of one cluster. */
public final class EtcdDeriver implements Deriver {

    /** Metric families that are read in addition to those in the profile. */
    public static final List<String> FAMILIES = List.of(
            AlarmInference.GAUGE,
            AlarmInference.REQUESTS,
            AlarmInference.APPLIES,
            KnownMembers.SEND_FAILURES,
            EtcdMember.SNAPSHOT_SENDS,
            EtcdMember.VERSION);

    /** Initialized when the profile is loaded, so that Jackson is not first loaded on an event loop. */
    private static final ProbePlan PROBES = EtcdApi.PLAN;

    /** etcd limits each client listener to the file descriptor limit minus this reserve. */
    private static final int RESERVED_DESCRIPTORS = 150;

    /** About the fewest descriptors that a member uses for files and listeners; they come out of the reserve. */
    private static final int INTERNAL_DESCRIPTORS = 10;

    private final Map<String, EtcdMember> members = new HashMap<>();
    private final Set<String> passedRequests = new HashSet<>();
    private final RoundTrips roundTrips = new RoundTrips();
    private final EmptyLeaders emptyLeaders = new EmptyLeaders();
    private final @Nullable Duration probeInterval;
    private final LinkHeartbeats heartbeats;
    private final ProbePlan probes;
    private final GrpcPort grpcPort;
    private List<PeerCertificate> certificates = List.of();

    public EtcdDeriver(ClusterConfig cluster) {
        probeInterval = cluster.options().probeEvery();
        heartbeats = new LinkHeartbeats(cluster.pollEvery());
        emptyLeaders.setMembers(
                cluster.members().stream().map(MemberConfig::name).toList());
        int port = cluster.parameters().grpcPort();
        probes = port == 0 ? PROBES : EtcdApi.overGrpc(port);
        grpcPort = new GrpcPort(probeInterval != null ? port : 0);
    }

    @Override
    public ProbePlan probes() {
        return probes;
    }

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        double clients = value(page, "process_open_fds") - INTERNAL_DESCRIPTORS;
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.CONNECTION_HEADROOM, value(page, "process_max_fds") - RESERVED_DESCRIPTORS - clients);
        return new Derivation(Scope.ALL, signals.build(), null, null);
    }

    @Override
    public MemberReading enrich(MemberReading reading, Look look, PageIndex page) {
        grpcPort.observe(look.probe());
        double highestCommit = members.values().stream()
                .mapToDouble(EtcdMember::commitIndex)
                .max()
                .orElse(0);
        LinkHeartbeats.Result linked = heartbeats.update(reading, page);
        MemberReading enriched = members.computeIfAbsent(
                        reading.member(), name -> new EtcdMember(probeInterval, grpcPort, new Gateway(passedRequests)))
                .enrich(
                        linked.reading(),
                        look.probe(),
                        page,
                        highestCommit,
                        roundTrips.update(reading, page),
                        certificates,
                        linked.unheard());
        if (look.probe() != null) {
            certificates = look.probe().peerCertificates();
        }
        Signals.Builder signals = enriched.signals().toBuilder();
        boolean alone = emptyLeaders.update(enriched);
        signals.set(SecondLeaders.ALONE, alone ? 1 : 0);
        if (alone) {
            // Otherwise it would count as the cluster, and a load balancer would send it clients.
            signals.set(Signal.IN_GROUP, 0);
        }
        return enriched.with(signals.build(), enriched.status());
    }

    @Override
    public void scrapeFailed(Look scrape) {
        emptyLeaders.failed(scrape);
        heartbeats.failed(scrape);
    }

    @Override
    public void resume(Instant until, List<Verdict> active) {
        emptyLeaders.resume(active);
        if (active.stream()
                .anyMatch(verdict -> Condition.CLIENT_CHECK_FAILING.isOf(verdict)
                        && GatewayFailure.CHECK.equals(verdict.evidence().get("check")))) {
            passedRequests.addAll(Gateway.REQUESTS);
        }
    }

    @Override
    public void keepOnly(Set<String> names) {
        members.keySet().retainAll(names);
        roundTrips.keepOnly(names);
        heartbeats.keepOnly(names);
        emptyLeaders.setMembers(names);
    }

    private static double value(PageIndex page, String name) {
        List<Sample> samples = page.samples(name);
        return samples.size() == 1 ? samples.get(0).value() : Double.NaN;
    }
}
