package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The YAML rules of the etcd profile, on generated metrics. */
class EtcdThresholdsTest {

    private final EtcdEvaluation etcd = EtcdEvaluation.of(1, 30);

    @ParameterizedTest
    @CsvSource({
        "Put, unary, Unavailable, 2, grpc-requests-failing m1",
        "Range, unary, DeadlineExceeded, 20, grpc-error-rate-high m1;grpc-requests-failing m1",
        "Put, unary, Unavailable, 1, ''",
        "Watch, bidi_stream, Unavailable, 500, ''",
        "Watch, bidi_stream, Canceled, 500, ''",
        "Put, unary, PermissionDenied, 500, ''",
        "Alarm, unary, Unavailable, 500, ''"
    })
    void onlyServerErrorsOfClientRequestsCount(String method, String type, String code, int rate, String expected) {
        etcd.run(
                1200,
                (member, second) ->
                        requests("Txn", "unary", "OK", 100 * second) + requests(method, type, code, rate * second));
        assertFired(expected);
    }

    @Test
    void aLearnerMayRejectEveryRequest() {
        etcd.run(
                1200,
                (member, second) ->
                        "etcd_server_is_learner 1\n" + requests("Txn", "unary", "FailedPrecondition", second));
        assertThat(etcd.firing()).noneMatch(condition -> condition.startsWith("grpc"));
    }

    @Test
    void oneBurstOfErrorsIsQuiet() {
        etcd.run(
                1800,
                (member, second) -> requests("Put", "unary", "OK", second)
                        + requests("Put", "unary", "Unavailable", second < 600 ? 0 : 900));
        assertFired("");
    }

    @Test
    void theErrorsOfAnOutageThatHasEndedAreQuiet() {
        etcd.run(
                1800,
                (member, second) -> requests("Put", "unary", "OK", second)
                        + requests("Put", "unary", "Unavailable", 5 * Math.min(180, Math.max(0, second - 600))));
        assertFired("");
    }

    @ParameterizedTest
    @CsvSource({
        "Range, unary, 50, grpc-requests-slow m1",
        "Range, unary, 100, ''",
        "Defragment, unary, 0, ''",
        "Watch, bidi_stream, 0, ''"
    })
    void slowRequestsExcludeStreamsAndDefragmentation(String method, String type, int fastPercent, String expected) {
        etcd.run(900, (member, second) -> """
                grpc_server_handling_seconds_bucket{grpc_method="%1$s",grpc_type="%2$s",le="0.1"} %3$d
                grpc_server_handling_seconds_bucket{grpc_method="%1$s",grpc_type="%2$s",le="1"} %4$d
                grpc_server_handling_seconds_bucket{grpc_method="%1$s",grpc_type="%2$s",le="+Inf"} %4$d
                """.formatted(method, type, fastPercent * second, 100 * second));
        assertFired(expected);
    }

    @ParameterizedTest
    @CsvSource({"2e9, 200000, database-growing m1", "2e9, 20000, ''", "2e9, 0, ''", "-1, 200000, ''"})
    void growthIsComparedWithTheRemainingQuota(String quota, int bytesPerSecond, String expected) {
        etcd.run(
                4800,
                (member, second) -> "etcd_server_quota_backend_bytes %s\netcd_mvcc_db_total_size_in_bytes %d"
                        .formatted(quota, 1_000_000 + bytesPerSecond * second));
        assertFired(expected);
    }

    @ParameterizedTest
    @CsvSource({"2e8, 9e8, database-fragmented m1", "6e8, 9e8, ''", "2e6, 9e7, ''"})
    void fragmentationMattersForLargeDatabases(String used, String size, String expected) {
        etcd.run(
                900,
                (member, second) -> "etcd_mvcc_db_total_size_in_use_in_bytes %s\netcd_mvcc_db_total_size_in_bytes %s"
                        .formatted(used, size));
        assertFired(expected);
    }

    @Test
    void descriptorPressureWarnsAndThenPages() {
        etcd.run(600, (member, second) -> "process_open_fds 7000\nprocess_max_fds 10000");
        assertFired("");
        etcd.run(600, (member, second) -> "process_open_fds 9000\nprocess_max_fds 10000");
        assertThat(etcd.firing("file-descriptors-low").severity()).isEqualTo(Severity.WARNING);
        etcd.run(600, (member, second) -> "process_open_fds 9000\nprocess_max_fds 10000");
        assertThat(etcd.firing("file-descriptors-low").severity()).isEqualTo(Severity.PAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd_disk_wal_fsync_duration_seconds, fsync-slow m1",
        "etcd_disk_backend_commit_duration_seconds, backend-commit-slow m1",
        "etcd_network_peer_round_trip_time_seconds, peer-round-trip-slow m1"
    })
    void slowDisksAndPeersWarn(String histogram, String expected) {
        etcd.run(720, (member, second) -> """
                %1$s_bucket{le="0.5"} 0
                %1$s_bucket{le="1"} %2$d
                %1$s_bucket{le="+Inf"} %2$d
                """.formatted(histogram, 10 * second));
        assertFired(expected);
    }

    @Test
    void aDatabaseNearItsQuotaPagesAfterTenMinutes() {
        String metrics = "etcd_server_quota_backend_bytes 2e9\netcd_mvcc_db_total_size_in_bytes 1.94e9";
        etcd.run(570, (member, second) -> metrics);
        assertFired("");
        etcd.run(90, (member, second) -> metrics);
        assertThat(etcd.firing("database-quota-low").severity()).isEqualTo(Severity.PAGE);
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "6, proposals-failing m1"})
    void proposalsMustFailOften(int perSecond, String expected) {
        etcd.run(1080, (member, second) -> "etcd_server_proposals_failed_total " + perSecond * second);
        assertFired(expected);
    }

    private void assertFired(String expected) {
        assertThat(String.join(";", etcd.everFired())).isEqualTo(expected);
    }

    private static String requests(String method, String type, String code, long count) {
        return "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"%s\",grpc_type=\"%s\"} %d\n"
                .formatted(code, method, type, count);
    }
}
