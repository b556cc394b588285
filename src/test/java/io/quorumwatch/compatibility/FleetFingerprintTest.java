package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.SharedConfig;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fleet reports {@code config-differs} during an upgrade unless both releases fingerprint one configuration alike. A new default parameter of a profile changes it too. */
class FleetFingerprintTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "8b6ed980",
                "826ebd22",
                "72312fcd",
                "0a97c88f",
                "cb43af44",
                "e58e805a",
                "5764e7b9",
                "39af69a8",
                "343d1c9e",
                "13a7a97d"
            })
    void equalsThatOfTheRelease(String release) throws Exception {
        assertThat(fingerprints(release))
                .isEqualTo(Files.readString(Released.file(release + "/fleet-fingerprints.txt"))
                        .strip());
    }

    private static String fingerprints(String release) throws Exception {
        AgentConfig config = Released.load(Released.file(release + "/fleet.yaml"));
        SharedConfig shared = SharedConfig.of(
                config,
                2,
                config.clusters().stream()
                        .map(each -> Profiles.load().profile(each).plan(each))
                        .toList());
        Map<String, String> all = new TreeMap<>(shared.settings());
        all.remove("clusters"); // The releases neither send nor compare it.
        shared.clusters().forEach((name, spec) -> all.put(name, spec.fingerprint()));
        return all.toString();
    }
}
