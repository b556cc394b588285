package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.Records;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayTest {

    private static final Response PASSED = new Response(200, "{\"header\":{}}", null);
    private static final Response BROKEN = error(503, "tls: bad certificate");

    private final EtcdEvaluation etcd = EtcdEvaluation.of(3, 1);
    private int second;

    @Test
    void aRequestThatPassesOnAPeerWarnsAndQuotesTheError() {
        run(20, member -> member == 2 ? BROKEN : PASSED);
        assertThat(etcd.firing()).containsExactly("client-check-failing m2");
        assertThat(etcd.firing("client-check-failing").evidence()).containsEntry("error", "tls: bad certificate");

        run(60, member -> PASSED);
        assertThat(etcd.firing()).isEmpty();
    }

    @Test
    void aRequestThatHasNeverPassedIsNoFault() {
        run(30, member -> BROKEN);
        assertThat(etcd.everFired()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"404, Not Found", "500, 'auth: permission denied'", "503, 'etcdserver: rpc not supported for learner'"})
    void aDisabledGatewayADenialAndALearnerAreNoFault(int status, String message) {
        run(5, member -> PASSED);
        run(30, member -> member == 2 ? error(status, message) : PASSED);
        assertThat(etcd.everFired()).isEmpty();
    }

    /** The gateways fail from seconds 37, 59 and 79, each after its member's restart. */
    @Test
    @Tag("simulation")
    void aWorkingGatewayIsKeptWhileTheFailingOnesMayRestart() {
        Replayed run = Replayed.of("recordings/etcd/gateway-certificate");

        assertThat(run.adviceAt(48, "etcd-2").safe()).isFalse();
        assertThat(run.adviceAt(48, "etcd-2").message())
                .contains("etcd-1", "tls: bad certificate", "This ends when", "grpc-port");
        assertThat(run.adviceAt(48, "etcd-1").safe()).isTrue();
        assertThat(run.adviceAt(68, "etcd-3").safe()).isFalse();
        assertThat(run.adviceAt(68, "etcd-1").safe()).isTrue();
        assertThat(run.adviceAt(68, "etcd-2").safe()).isTrue();
        assertThat(run.fired()).contains("client-check-failing");
    }

    private static Response error(int status, String message) {
        return new Response(status, "{\"message\":\"" + message + "\"}", null);
    }

    private void run(int seconds, IntFunction<Response> gateway) {
        for (int end = second + seconds; second < end; second++) {
            etcd.probes(member -> new ProbeResult(
                    Records.connection(Looks.START.plusSeconds(second), null, null, null),
                    Map.of(
                            "health", new Response(200, "{\"health\":\"true\"}", null),
                            "members", gateway.apply(member),
                            "status", gateway.apply(member))));
            etcd.run(1, (member, at) -> EtcdEvaluation.indexes(at, at));
        }
    }
}
