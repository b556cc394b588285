package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.cli.replay.MockInstance.Progress;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expired quote of a publisher, in a mock zipnet instance that needs two participants. */
@Tag("simulation")
class ExpiredQuotesTest {

    private static final String CLIENT = "client-1";

    private final MockInstance instance = new MockInstance();

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void stalledRoundsAreBlamedOnItOnlyIfTooFewClientsRemain(int registered, boolean blamed) {
        instance.exportsIndex = true;
        instance.clientBundles = registered;
        instance.enableNotifications();
        instance.run(70);
        instance.warnings.put(CLIENT, "expired quote");
        instance.run(20);
        instance.progress = Progress.NOT_OPENED;
        instance.run(60);

        assertThat(instance.firing()).contains("commit-frozen", "round-stall");
        assertThat(instance.advice(CLIENT).safe())
                .as(instance.advice(CLIENT).message())
                .isTrue();
        assertThat(instance.messages().stream()
                        .anyMatch(text -> text.contains("is down: the attestation ticket of client-1 has expired")))
                .as("%s", instance.messages())
                .isEqualTo(blamed);
    }

    @ParameterizedTest
    @CsvSource({"aggregator, true", "server-3, false"})
    void onlyAStoppedVoterBlocksItsRepair(String stopped, boolean approved) {
        instance.enableNotifications();
        instance.run(70);
        instance.warnings.put(CLIENT, "expired quote");
        instance.run(20);
        instance.progress = Progress.NOT_OPENED;
        instance.stopped.add(stopped);
        instance.run(60);

        assertThat(instance.firing()).contains("member-down");
        assertThat(instance.advice(CLIENT).safe())
                .as(instance.advice(CLIENT).message())
                .isEqualTo(approved);
    }

    @Test
    void itsRestartIsRecommendedAndBlocksOthersUntilItHasRestartedAndSealed() {
        instance.enableNotifications();
        instance.run(70);
        instance.warnings.put(CLIENT, "expired quote");
        instance.run(90);
        instance.warnings.clear();
        instance.run(10);
        assertAwaitsRestart();

        instance.log(CLIENT, "INFO", "zipnet up: instance=acme");
        instance.run(12);
        assertThat(instance.firing()).contains("attestation-refused");
        assertThat(recommendedRestarts()).isEmpty();
        assertThat(instance.advice("server-2").safe()).isTrue();

        instance.log(CLIENT, "WARN", "expired quote");
        instance.run(6);
        assertAwaitsRestart();
    }

    @Test
    void itBlocksNoRestartWhileItsAlertEnds() {
        instance.enableNotifications();
        instance.run(70);
        instance.warnings.put(CLIENT, "expired quote");
        instance.run(90);
        instance.warnings.clear();
        instance.log(CLIENT, "INFO", "zipnet up: instance=acme");
        instance.run(12);
        assertThat(instance.firing()).contains("attestation-refused");

        for (int second = 0; second < 90; second++) {
            instance.run(1);
            assertThat(instance.advice("server-2").blocking()).isEmpty();
        }
        assertThat(instance.firing()).isEmpty();
    }

    private void assertAwaitsRestart() {
        assertThat(recommendedRestarts()).containsExactly(CLIENT);
        assertThat(instance.advice("server-2").blocking()).containsExactly("attestation-refused");
    }

    private List<String> recommendedRestarts() {
        return instance.latest().values().stream()
                .flatMap(incident -> Situation.of(incident).stream())
                .flatMap(situation -> situation.restarts().stream())
                .toList();
    }
}
