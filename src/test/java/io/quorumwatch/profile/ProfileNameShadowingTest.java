package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration from before a profile was built in may load its own profile of that name. */
class ProfileNameShadowingTest {

    private static final String OWN = "extends: base\nsignals: {leads: [{metrics: [own_leader]}]}\n";

    @TempDir
    private Path directory;

    private Profile load(String profile, String files) throws IOException {
        Path configuration = Files.writeString(directory.resolve("quorumwatch.yaml"), """
                profile-files: [%s]
                clusters: [{name: c, profile: %s, members: [{name: m, metrics: 'http://m:1'}]}]
                """.formatted(files, profile));
        return Profiles.load().profile(TestClusters.load(configuration).get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"vault", "nomad", "consul"})
    void aUserProfileReplacesTheBuiltInOneOnlyWhereItIsLoaded(String name) throws IOException {
        Files.writeString(directory.resolve(name + ".yaml"), OWN);
        Files.writeString(directory.resolve("child.yaml"), "extends: " + name);

        assertThat(List.of(load(name, name + ".yaml"), load("child", "child.yaml, " + name + ".yaml")))
                .allSatisfy(profile -> {
                    assertThat(profile.families()).contains("own_leader");
                    assertThat(profile.json().plan().requests()).isEmpty();
                    assertThat(profile.catalogue().topology()).isEqualTo(Topology.MESH);
                });
        assertThat(List.of(load(name, ""), load("child", "child.yaml"))).allSatisfy(profile -> {
            assertThat(profile.families()).doesNotContain("own_leader");
            assertThat(profile.catalogue().topology()).isEqualTo(Topology.LEADER);
        });
    }
}
