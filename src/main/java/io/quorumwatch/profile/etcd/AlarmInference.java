package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.AlarmType;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Infers armed alarms from the metrics of one member.
 *
 * <p>The alarm gauge of etcd 3.6 is activations minus deactivations since the process started. It can stay positive after a disarm and is
 * absent after a restart, so its value proves nothing. An alarm counts as armed when the gauge rises, or when writes are rejected and none
 * succeeds; and as disarmed when the gauge falls or a write succeeds.
 */
final class AlarmInference {

    static final String GAUGE = "etcd_debugging_server_alarms";
    static final String REQUESTS = "grpc_server_handled_total";
    static final String APPLIES = "etcd_server_apply_duration_seconds_count";

    private static final Set<String> WRITES = Set.of("Put", "Txn", "LeaseGrant");
    private static final int MIN_REJECTIONS = 3;

    private record Counters(
            double writes,
            double applied,
            double dataLoss,
            double exhausted,
            double failedApplies,
            Map<Alarm, Double> gauges) {}

    private final Set<Alarm> armed = new LinkedHashSet<>();

    /** The counters at the latest write, gauge change or probe. */
    private @Nullable Counters baseline;

    /** A probe has reported the real state, which replaces all earlier evidence. */
    void reset() {
        armed.clear();
        baseline = null;
    }

    List<Alarm> update(MemberReading reading, PageIndex page) {
        Counters now = counters(reading, page);
        Counters before = baseline;
        if (before == null || reading.restarted() || Double.isNaN(before.writes())) {
            baseline = now;
        } else if (now.writes() > before.writes() || !now.gauges().equals(before.gauges())) {
            followGauges(before, now);
            baseline = now;
        } else if (armed.isEmpty()) {
            inferFromRejections(before, now);
        }
        return List.copyOf(armed);
    }

    private void followGauges(Counters before, Counters now) {
        if (now.writes() > before.writes() && !armed.isEmpty()) {
            // Repeated activations may have preceded the disarm within the same interval.
            armed.clear();
            return;
        }
        now.gauges().forEach((alarm, count) -> {
            double change = count - before.gauges().getOrDefault(alarm, 0.0);
            if (change < 0) {
                armed.removeIf(other -> other.type() == alarm.type());
            } else if (change > 0) {
                armed.add(alarm);
            }
        });
    }

    private void inferFromRejections(Counters before, Counters now) {
        double exhausted = now.exhausted() - before.exhausted();
        if (now.dataLoss() > before.dataLoss()) {
            arm(AlarmType.CORRUPT, now);
        } else if (exhausted >= MIN_REJECTIONS && now.applied() - before.applied() >= exhausted / 2) {
            // Rate limiting has the same code, but those requests never reach the log.
            arm(AlarmType.NO_SPACE, now);
        } else if (now.failedApplies() - before.failedApplies() >= MIN_REJECTIONS) {
            List<Alarm> raised = raised(now);
            if (raised.stream().map(Alarm::type).distinct().count() == 1) {
                armed.addAll(raised);
            }
        }
    }

    private void arm(AlarmType type, Counters now) {
        List<Alarm> named =
                raised(now).stream().filter(alarm -> alarm.type() == type).toList();
        armed.addAll(named.isEmpty() ? List.of(new Alarm(type, null, true)) : named);
    }

    private static List<Alarm> raised(Counters counters) {
        return counters.gauges().entrySet().stream()
                .filter(gauge -> gauge.getValue() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Counters counters(MemberReading reading, PageIndex page) {
        Map<Alarm, Double> gauges = new LinkedHashMap<>();
        for (Sample sample : page.samples(GAUGE)) {
            AlarmType type =
                    ProbeReport.ALARM_TYPES.get(String.valueOf(sample.labels().get("alarm_type")));
            if (type != null) {
                gauges.put(new Alarm(type, sample.labels().get("server_id"), true), sample.value());
            }
        }
        return new Counters(
                reading.signals().get(Signal.DATABASE_WRITES),
                reading.signals().get(Signal.APPLIED_INDEX),
                countWrites(page.samples(REQUESTS), "grpc_method", "grpc_code", "DataLoss"),
                countWrites(page.samples(REQUESTS), "grpc_method", "grpc_code", "ResourceExhausted"),
                countWrites(page.samples(APPLIES), "op", "success", "false"),
                gauges);
    }

    private static double countWrites(List<Sample> samples, String methodLabel, String resultLabel, String result) {
        double sum = 0;
        for (Sample sample : samples) {
            if (sample.value() > 0
                    && result.equals(sample.labels().get(resultLabel))
                    && WRITES.contains(String.valueOf(sample.labels().get(methodLabel)))) {
                sum += sample.value();
            }
        }
        return sum;
    }
}
