package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.SharedConfig;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A fleet reports {@code config-differs} during an upgrade unless both releases fingerprint one configuration alike. A new default parameter of a profile changes it too. */
class FleetFingerprintTest {

    @Test
    void equalsThatOfTheLastRelease() throws Exception {
        assertThat(fingerprints(Released.fileOfLast("fleet.yaml")))
                .isEqualTo(Files.readString(Released.fileOfLast("fleet-fingerprints.txt"))
                        .strip());
    }

    static String fingerprints(Path file) throws Exception {
        AgentConfig config = Released.load(file);
        SharedConfig shared = SharedConfig.of(
                config,
                2,
                config.clusters().stream()
                        .map(each -> Profiles.load().profile(each).plan(each))
                        .toList());
        Map<String, String> all = new TreeMap<>(shared.settings());
        // The releases neither send nor compare these.
        all.remove("clusters");
        all.remove("notify.severity-labels");
        shared.clusters().forEach((name, spec) -> all.put(name, spec.fingerprint()));
        return all.toString();
    }
}
