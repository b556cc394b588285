package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.SharedConfig;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A fleet reports {@code config-differs} during an upgrade unless both releases fingerprint one configuration alike. A new default parameter of a profile changes it too. */
class FleetFingerprintTest {

    @Test
    void equalsThatOfTheRelease() throws Exception {
        assertThat(fingerprints())
                .isEqualTo(Files.readString(Released.file("8b6ed980/fleet-fingerprints.txt"))
                        .strip());
    }

    static String fingerprints() throws Exception {
        AgentConfig config = Released.load(Released.file("8b6ed980/fleet.yaml"));
        SharedConfig shared = SharedConfig.of(
                config,
                2,
                config.clusters().stream()
                        .map(each -> Profiles.load().profile(each).plan(each))
                        .toList());
        Map<String, String> all = new TreeMap<>(shared.settings());
        shared.clusters().forEach((name, spec) -> all.put(name, spec.fingerprint()));
        return all.toString();
    }
}
