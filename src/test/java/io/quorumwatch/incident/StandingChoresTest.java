package io.quorumwatch.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandingChoresTest {

    private static final String CHORE = "certificate-expiring";

    private final LifecycleDriver cluster = new LifecycleDriver();

    @BeforeEach
    void aChoreStands() {
        cluster.set(CHORE, VerdictState.FIRING);
        cluster.run(600);
    }

    private void fault(String condition, int seconds) {
        cluster.set(condition, VerdictState.FIRING);
        cluster.run(seconds);
        cluster.set(condition, VerdictState.OK);
        cluster.run(5);
    }

    @Test
    void aPageResolvesWithItsOwnDurationAndTheChoreReturns() {
        fault(LifecycleDriver.PAGE, 50);

        Incident resolved = cluster.last();
        assertThat(resolved.resolved()).isTrue();
        assertThat(resolved.causes()).extracting(RankedCause::cause).doesNotContain(CHORE);
        assertThat(resolved.durations().degradedMs()).isBetween(45_000L, 55_000L);

        cluster.run(60);
        assertThat(cluster.firing()).containsExactly(CHORE);
        assertThat(cluster.last().id()).isNotEqualTo(resolved.id());
    }

    @Test
    void aUsersRuleIsAChoreIfItsProfileSaysSo() {
        String rule = "extends: zipnet\nrules: {audit-due: {value: leads, above: 1}}\n";

        assertThat(resolvesBesideTheRule(rule)).isFalse();
        assertThat(resolvesBesideTheRule(rule + "behaviours: {chore: [audit-due]}"))
                .isTrue();
    }

    private static boolean resolvesBesideTheRule(String profile) {
        ClusterConfig config = CustomProfiles.cluster(profile, "members: [{name: m1, metrics: 'http://a:1'}]");
        LifecycleDriver own =
                new LifecycleDriver(Profiles.load().profile(config).plan(config));
        own.set("audit-due", VerdictState.FIRING);
        own.run(600);
        own.set(LifecycleDriver.PAGE, VerdictState.FIRING);
        own.run(50);
        own.set(LifecycleDriver.PAGE, VerdictState.OK);
        own.run(5);
        return own.last().resolved();
    }

    @Test
    void aWarningResolvesOnlyIfItLasted() {
        fault(LifecycleDriver.WARNING, 25);
        cluster.run(200);
        assertThat(cluster.changes).noneMatch(Incident::resolved);
        assertThat(cluster.last().causes()).flatMap(RankedCause::explains).containsOnly(CHORE);

        fault(LifecycleDriver.WARNING, 200);
        assertThat(cluster.last().resolved()).isTrue();
    }

    @Test
    void aRelapseDoesNotWaitWithTheChore() {
        fault(LifecycleDriver.PAGE, 50);
        cluster.set(LifecycleDriver.PAGE, VerdictState.FIRING);
        cluster.run(1);

        assertThat(cluster.pages()).isTrue();
    }
}
