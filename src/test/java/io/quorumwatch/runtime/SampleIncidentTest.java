package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.Reading;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SampleIncidentTest {

    private static final Profiles PROFILES = Profiles.load();

    static Set<String> profiles() {
        return PROFILES.names();
    }

    /** An agent would only log the exception at debug level. */
    @ParameterizedTest
    @MethodSource("profiles")
    void runsToItsEndAndLeavesTheRealStateAlone(String profile) {
        Instant now = Instant.parse("2026-05-01T12:00:00Z");
        ClusterState real = ClusterState.initial(
                PROFILES.profile(profile).plan(TestClusters.of("acme", profile, Map.of(), "a", "b", "c")));
        for (String member : List.of("a", "b", "c")) {
            real = real.with(Reading.of(member)
                    .at(now)
                    .with(Signal.IN_GROUP, 1)
                    .with(Signal.LEADS, member.equals("a") ? 1 : 0)
                    .with(Signal.HEARS_LEADER, 1)
                    .reading());
        }
        String before = real.servingJson(now) + " " + real.timeline().counted();

        assertThat(SampleIncident.runsOnlyOwnClasses(real.plan())).isTrue();
        new SampleIncident(real, now).run();

        assertThat(real.servingJson(now) + " " + real.timeline().counted()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java-rules: ['io.quorumwatch.ThrowingExtensionsVertxTest$Recursive']",
                "diagnoses: ['io.quorumwatch.ThrowingExtensionsVertxTest$Workers']"
            })
    void aProfileWithAUsersClassIsNotWarmedUp(String line) throws Exception {
        String profile = "extends: etcd\n" + line;
        ClusterConfig cluster = CustomProfiles.cluster(profile, "members: ['http://a.test:1']");
        WatchPlan plan = CustomProfiles.with(profile).profile(cluster).plan(cluster);

        assertThat(SampleIncident.runsOnlyOwnClasses(plan)).isFalse();
    }
}
