package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.profile.definition.InvalidProfileException;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.ProfileReport;
import io.quorumwatch.source.health.HealthParser;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ProfilesTest {

    private final Profiles profiles = Profiles.load();

    @Test
    void onlyTheSystemsThatNeedThemDeclareAuxiliaryRolesAndLongerWaits() {
        Profiles profiles = Profiles.load();
        for (String name : profiles.names()) {
            Declarations declared = Declarations.of(profiles.profile(name).catalogue());
            assertThat(declared.auxiliaryRoles())
                    .as(name)
                    .isEqualTo(Map.of("zipnet", Set.of("client", "observer"), "mosaik", Set.of("observer"))
                            .getOrDefault(name, Set.of()));
            assertThat(declared.dropoutWait().toMinutes()).as(name).isEqualTo(name.equals("zookeeper") ? 2 : 0);
        }
    }

    @Test
    void theJarsProfilesAreRightAndOverrideOnlyWhatTheCatalogueHas() {
        ConfigVocabulary vocabulary = new ProfileVocabulary(profiles, Condition.keys(), Limit.ranges());

        assertThat(vocabulary.profiles())
                .containsExactly(
                        "consul",
                        "etcd",
                        "interop",
                        "mosaik",
                        "netsy",
                        "nomad",
                        "patroni",
                        "raft",
                        "vault",
                        "zipnet",
                        "zksync",
                        "zookeeper");
        assertThat(vocabulary.profiles())
                .allSatisfy(name -> assertThat(vocabulary.profile(name)).isNotNull());
        assertThat(vocabulary.profile("zipnet").defaultRole()).isEqualTo("committee");
        assertThat(vocabulary.profile("etcd").roles()).containsExactlyInAnyOrder("member", "learner");
    }

    @Test
    void anUnknownConditionInAProfileThatIsUsedStopsTheStart() {
        ConfigVocabulary vocabulary = new ProfileVocabulary(profiles, Set.of("leader-absent"), Limit.ranges());

        assertThatThrownBy(() -> vocabulary.profile("zipnet"))
                .isInstanceOf(InvalidProfileException.class)
                .hasMessageContaining("round-stall");
    }

    @Test
    void zipnetExpectsRoundsAndMosaikDoesNot() {
        assertThat(profiles.profile("zipnet").terms().defaults())
                .containsEntry("round-period", Duration.ofSeconds(3))
                .containsEntry("round-deadline", Duration.ofSeconds(15))
                .containsEntry("election-timeout", Duration.ofMillis(2500))
                .doesNotContainKey("expected-clients");
        assertThat(profiles.profile("zipnet").groupSignals()).containsKey(Signal.ROUNDS_FINALIZED);
        assertThat(profiles.profile("mosaik").groupSignals()).doesNotContainKey(Signal.ROUNDS_FINALIZED);
        assertThat(profiles.profile("mosaik").thresholds().get("round-stall"))
                .matches(override -> override != null && !override.enabled());
        assertThat(profiles.profile("zipnet").thresholds().get("round-stall"))
                .matches(override -> override != null && override.enabled());
    }

    @Test
    void namesThatOnlyTheDocumentsPromiseAreKeptApart() {
        Profile zipnet = profiles.profile("zipnet");

        assertThat(zipnet.documentedFamilies())
                .containsExactlyInAnyOrder(
                        "mosaik_groups_leader_is_local",
                        "mosaik_groups_bonds",
                        "mosaik_groups_committed_index",
                        "zipnet_round_finalized_total",
                        "zipnet_rounds_finalized_total",
                        "zipnet_partials_submitted_total",
                        "zipnet_client_registry_size",
                        "zipnet_server_registry_size");
        assertThat(zipnet.ownFamilies())
                .contains("mosaik_groups_bonds_active", "mosaik_groups_raft_leader_changes")
                .doesNotContainAnyElementsOf(zipnet.documentedFamilies());
        assertThat(profiles.profile("etcd").documentedFamilies()).isEmpty();
    }

    @Test
    void anUnknownProfileIsNamedTogetherWithTheKnownOnes() {
        assertThatThrownBy(() -> profiles.profile("zip"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "no profile 'zip', expected one of [consul, etcd, interop, mosaik, netsy, nomad, patroni, raft, vault, zipnet, zksync, zookeeper]");
    }

    @Test
    void aHealthReportTellsEverythingAtOnce() throws IOException {
        HealthParser parser = new HealthParser();
        byte[] report = Files.readAllBytes(Path.of("src/test/resources/pages/zksync-external-node.json"));
        var unused = parser.accept(report, 0, report.length);

        ProfileReport said =
                profiles.report("zksync", "external", parser.finish().page(), Instant.EPOCH);

        assertThat(said.missing()).isEmpty();
        assertThat(said.found())
                .extracting(ProfileReport.Finding::signal, ProfileReport.Finding::value)
                .contains(
                        tuple(Signal.COMMIT_INDEX, 600146.0), tuple(Signal.SYNC_GAP, 0.0), tuple(Signal.UNREADY, 0.0));
    }

    @Test
    void whoLeadsOrFollowsIsSaidByTheProfile() {
        assertThat(profiles.profile("zipnet").electoralRoles()).containsExactly("committee");
        assertThat(profiles.profile("etcd").electoralRoles()).containsExactlyInAnyOrder("member", "learner");
        assertThat(profiles.profile("interop").electoralRoles()).isEmpty();
    }

    @Test
    void whatOnlySomeSystemsKnowIsJudgedWhereTheirProfileSaysSo() {
        assertThat(judged("netsy")).contains(Condition.ELECTOR_ABSENT).doesNotContain(Condition.FSYNC_SLOW);
        assertThat(judged("etcd")).contains(Condition.FSYNC_SLOW).doesNotContain(Condition.ELECTOR_ABSENT);
        assertThat(judged("mosaik")).doesNotContain(Condition.FSYNC_SLOW, Condition.ELECTOR_ABSENT);
    }

    private Set<Condition> judged(String name) {
        Profile profile = profiles.profile(name);
        WatchPlan plan =
                WatchPlan.of(TestClusters.of("any", name, Map.of(), "a"), profile.voters(), profile.thresholds());
        return plan.enabled().stream()
                .filter(Condition.class::isInstance)
                .map(Condition.class::cast)
                .collect(Collectors.toSet());
    }
}
