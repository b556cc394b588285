package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.alerting.Maintenance;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaintenanceReaderTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "until: 2027-01-15 23:00:00Z",
                "until: 2027-01-15T23:00:00+0000",
                "until: 2027-01-16 00:00:00 +0100",
                "until: 2027-01-15 23:00 UTC",
                "until: 2027-01-15t23:00:00.000z",
                "until: 2027-01-15 18:00:00 -5",
                "from: 2027-01-15T22:00+01, for: 2h"
            })
    void acceptsUnambiguousForms(String keys) throws Exception {
        assertThat(read(keys).until()).isEqualTo("2027-01-15T23:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "for: 2h | would start again at every restart",
                "for: 2h, until: 2027-01-15T23:00Z | only one of them",
                "until: 2027-01-15 23:00 | UTC offset",
                "until: 2027-01-15 23:00 CST | UTC offset",
                "until: 2027-02-30T23:00Z | UTC offset",
                "from: 2027-01-15T23:00Z, for: 0s | at least 1s"
            })
    void explainsOtherForms(String keys, String message) {
        assertThatThrownBy(() -> read(keys)).hasMessageContaining(message);
    }

    private static Maintenance read(String keys) throws InvalidConfigException {
        Problems problems = new Problems("test.yaml");
        List<Maintenance> windows =
                MaintenanceReader.readAll(ConfigFile.parse("maintenance: [{" + keys + "}]", problems, Environment.NONE)
                        .items("maintenance"));
        problems.throwIfAny();
        return windows.get(0);
    }
}
