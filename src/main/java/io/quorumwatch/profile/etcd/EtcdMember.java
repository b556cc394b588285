package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.scrape.ProbeResult;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Merges the latest probe of one member with what its metrics show. */
final class EtcdMember {

    static final String VERSION = "etcd_server_version";

    private static final String PROBES_DISABLED =
            "Probes are disabled, so voters and alarms may be missed. Remove 'probe-every: off'.";

    private final AlarmInference inference = new AlarmInference();
    private final KnownMembers knownMembers = new KnownMembers();
    private final boolean probesEnabled;
    private @Nullable ProbeResult probe;
    private ProbeReport report = ProbeReport.NONE;
    private @Nullable String identity;

    /** The last role that was confirmed; null if none was. */
    private @Nullable Boolean learner;

    private boolean gaugeShowedLearner;

    EtcdMember(boolean probesEnabled) {
        this.probesEnabled = probesEnabled;
    }

    MemberReading enrich(MemberReading reading, @Nullable ProbeResult latest, PageIndex page) {
        if (!Objects.equals(identity, reading.identity())) {
            identity = reading.identity();
            learner = null;
        }
        // The first scrape after a restart may still carry a probe of the previous process.
        acceptProbe(reading.restarted() ? null : latest);
        updateRole(reading, page);
        List<String> knownIds = knownMembers.update(reading, page);
        List<Alarm> inferred = inference.update(reading, page);
        boolean probeFoundAlarms = report.alarms() != null && !report.alarms().isEmpty();
        boolean isLearner = learner == null ? reading.role().equals("learner") : learner;
        Signals.Builder signals = reading.signals().toBuilder();
        if (isLearner) {
            signals.set(Signal.LEARNER, 1);
        }
        if (report.members() != null) {
            signals.set(Signal.COMMITTEE_SIZE, Math.max(report.members().size(), knownIds.size()));
        }
        MemberStatus status = new MemberStatus(
                reading.status().connection(),
                isLearner ? null : report.healthy(),
                report.clusterId(),
                report.members(),
                knownIds,
                learner == null && !isLearner,
                probeFoundAlarms || inferred.isEmpty() ? report.alarms() : inferred,
                probesEnabled ? report.unavailable() : PROBES_DISABLED);
        return reading.with(signals.build(), status);
    }

    private void acceptProbe(@Nullable ProbeResult latest) {
        if (Objects.equals(latest, probe)) {
            return;
        }
        probe = latest;
        report = latest == null ? ProbeReport.NONE : ProbeReport.of(latest);
        if (report.alarms() != null) {
            inference.reset();
        }
        if (report.learner() != null) {
            learner = report.learner();
        }
        for (Peer peer : Objects.requireNonNullElse(report.members(), List.<Peer>of())) {
            if (peer.id().equals(identity)) {
                learner = peer.learner();
            }
        }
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
