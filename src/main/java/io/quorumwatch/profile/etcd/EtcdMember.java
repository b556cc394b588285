package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.state.link.UnheardPeers;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.member.GatewayFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Merges the latest probe of one member with what its metrics show. */
final class EtcdMember {

    static final String VERSION = "etcd_server_version";
    static final String SNAPSHOT_SENDS = "etcd_network_snapshot_send_inflights_total";

    /** After the sender has finished, the receiver still has to drain its socket, and to save and load the snapshot. */
    private static final Duration SNAPSHOT_LOAD = Duration.ofSeconds(30);

    private static final String PROBES_DISABLED =
            "Checks are turned off, so voters and alarms may be missed. Remove 'probe-every: off'.";

    private final AlarmInference inference = new AlarmInference();
    private final KnownMembers knownMembers = new KnownMembers();
    private final FsyncWait fsyncWait = new FsyncWait();
    private final Map<String, Instant> snapshotSeenAt = new TreeMap<>();
    private final boolean probesEnabled;
    private final GrpcPort grpcPort;
    private final Gateway gateway;
    private final OwnCertificate certificate;
    private Signals previous = Signals.NONE;
    private @Nullable ProbeResult probe;
    private ProbeReport report = ProbeReport.NONE;
    private @Nullable String identity;
    private @Nullable String peerUrl;
    private Map<String, String> attributes = Map.of();

    /** The last role that was confirmed; null if none was. */
    private @Nullable Boolean learner;

    private boolean gaugeShowedLearner;
    private boolean healthHasPassed;

    EtcdMember(@Nullable Duration probeInterval, GrpcPort grpcPort, Gateway gateway) {
        this.gateway = gateway;
        this.grpcPort = grpcPort;
        probesEnabled = probeInterval != null;
        certificate = new OwnCertificate(Objects.requireNonNullElse(probeInterval, Duration.ZERO));
    }

    MemberReading enrich(
            MemberReading reading,
            @Nullable ProbeResult latest,
            PageIndex page,
            double highestCommit,
            double secondSlowestLink,
            List<PeerCertificate> knownCertificates,
            UnheardPeers unheard) {
        if (!Objects.equals(identity, reading.identity())) {
            identity = reading.identity();
            learner = null;
        }
        // The first scrape after a restart may still carry a probe of the previous process.
        boolean newProbe = acceptProbe(reading.restarted() ? null : latest);
        updateRole(reading, page);
        List<String> knownIds = knownMembers.update(reading, page);
        List<Alarm> inferred = inference.update(reading, page);
        boolean probeFoundAlarms = report.alarms() != null && !report.alarms().isEmpty();
        boolean isLearner = learner == null ? reading.role().equals("learner") : learner;
        if (newProbe && probe != null) {
            gateway.observe(
                    probe,
                    !isLearner
                            && reading.signals().isTrue(Signal.HEARS_LEADER)
                            && !Objects.equals(report.healthy(), false));
        }
        Signals.Builder signals = reading.signals().toBuilder();
        if (isLearner) {
            signals.set(Signal.LEARNER, 1);
        }
        if (report.members() != null) {
            signals.set(Signal.COMMITTEE_SIZE, Math.max(report.members().size(), knownIds.size()));
        }
        signals.set(DiskSync.MEAN_SIGNAL, FsyncWait.meanSeconds(previous, reading.signals()));
        signals.set(RoundTrips.SIGNAL, secondSlowestLink);
        previous = reading.signals();
        signals.set(DiskSync.WAIT_SIGNAL, fsyncWait.update(reading, highestCommit));
        List<PeerCertificate> certificates = latest == null ? List.of() : latest.peerCertificates();
        PeerCertificate own = ownCertificate(certificates);
        if (own != null && own.expiry() != null) {
            signals.set("peer-certificate-wrong-name", own.wrongName() ? 1 : 0);
        }
        Connection connection = reading.status().connection();
        MemberStatus status = new MemberStatus(
                grpcPort.isMisconfigured(connection) ? null : connection,
                (isLearner || healthIsMisconfigured()) ? null : report.healthy(),
                report.clusterId(),
                report.members(),
                knownIds,
                learner == null && !isLearner,
                probeFoundAlarms || inferred.isEmpty() ? report.alarms() : inferred,
                probeProblem(connection),
                certificate.update(reading, own, knownCertificates),
                certificates,
                snapshotsTo(reading, page),
                List.of(),
                allAttributes(unheard));
        signals.set(
                SignalNames.DATABASE_AT_QUOTA, FullDatabases.hasNoRoom(reading.signals(), status.alarmed()) ? 1 : 0);
        return reading.with(signals.build(), status);
    }

    private Map<String, String> allAttributes(UnheardPeers unheard) {
        Map<String, String> all = new TreeMap<>(attributes);
        all.putAll(unheard.attributes());
        GatewayFailure failure = gateway.failure();
        if (failure != null) {
            all.putAll(failure.attributes());
        }
        return all;
    }

    /** As with a client check, a failure before the first pass counts only if it is a timeout or etcd's own report. */
    private boolean healthIsMisconfigured() {
        return !healthHasPassed && report.foreignHealthError() != null;
    }

    /** The first sentence is the problem, and the rest is the fix. */
    private @Nullable String probeProblem(@Nullable Connection connection) {
        if (!probesEnabled) {
            return PROBES_DISABLED;
        }
        String portProblem = grpcPort.problem(connection);
        if (portProblem != null) {
            return portProblem;
        }
        if (!healthIsMisconfigured()) {
            return report.unavailable();
        }
        return "/health has never passed, so it is ignored and a stalled member may be missed. It responds with \""
                + report.foreignHealthError() + "\", probably from a proxy. "
                + Objects.requireNonNullElse(report.unavailable(), "Scrape etcd's own client URL instead.");
    }

    /** As of the latest successful scrape; 0 if unknown. */
    double commitIndex() {
        return previous.has(Signal.COMMIT_INDEX) ? previous.get(Signal.COMMIT_INDEX) : 0;
    }

    private @Nullable PeerCertificate ownCertificate(List<PeerCertificate> certificates) {
        return certificates.stream()
                .filter(each -> each.url().equals(peerUrl))
                .findFirst()
                .orElse(null);
    }

    private List<String> snapshotsTo(MemberReading reading, PageIndex page) {
        for (Sample sample : page.samples(SNAPSHOT_SENDS)) {
            String receiver = sample.labels().get("To");
            if (receiver != null && sample.value() > 0) {
                snapshotSeenAt.put(receiver, reading.answeredAt());
            }
        }
        snapshotSeenAt.values().removeIf(at -> at.plus(SNAPSHOT_LOAD).isBefore(reading.answeredAt()));
        return List.copyOf(snapshotSeenAt.keySet());
    }

    /** Returns whether it differs from the previous one. */
    private boolean acceptProbe(@Nullable ProbeResult latest) {
        ProbeResult responses = latest == null ? null : new ProbeResult(latest.connection(), latest.responses());
        if (Objects.equals(responses, probe)) {
            return false;
        }
        probe = responses;
        report = latest == null ? ProbeReport.NONE : ProbeReport.of(latest);
        healthHasPassed |= Objects.equals(report.healthy(), true);
        if (report.alarms() != null) {
            inference.reset();
        }
        if (report.learner() != null) {
            learner = report.learner();
        }
        for (Peer peer : Objects.requireNonNullElse(report.members(), List.<Peer>of())) {
            if (peer.id().equals(identity)) {
                learner = peer.learner();
                peerUrl = peer.peerUrl();
            }
        }
        if (latest != null && report.members() != null) {
            attributes = new TreeMap<>(clientUrl(latest));
            if (EtcdApi.listsSeveralPeerUrls(latest)) {
                attributes.put(RecoveryBook.Plan.SEVERAL_ADDRESSES, "true");
            }
        }
        return true;
    }

    /** A URL that several members advertise is a load balancer's, and may lead to another member. */
    private Map<String, String> clientUrl(ProbeResult latest) {
        Map<String, List<String>> urls = new EtcdApi().urls(latest);
        return urls.getOrDefault(identity, List.of()).stream()
                .filter(url -> urls.values().stream()
                                .filter(each -> each.contains(url))
                                .count()
                        == 1)
                .flatMap(url -> UrlHost.origin(url).stream())
                .findFirst()
                .map(url -> Map.of("url", url.toString()))
                .orElse(Map.of());
    }

    private void updateRole(MemberReading reading, PageIndex page) {
        boolean gauge = reading.signals().isTrue(Signal.LEARNER);
        boolean promoted = gaugeShowedLearner && !gauge && !reading.restarted();
        gaugeShowedLearner = gauge;
        if (gauge || promoted || reading.signals().isTrue(Signal.LEADS)) {
            learner = gauge;
        } else if (report.learner() == null && report.members() == null && !losesLearnerGauge(page)) {
            learner = false;
        }
    }

    /** In 3.4 and 3.5, a learner that restarts from a snapshot exports {@code etcd_server_is_learner 0}. */
    private static boolean losesLearnerGauge(PageIndex page) {
        return page.samples(VERSION).stream()
                .map(sample -> String.valueOf(sample.labels().get("server_version")))
                .anyMatch(version -> version.startsWith("3.4.") || version.startsWith("3.5."));
    }
}
