package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.RecordedScrapes;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The members that {@code member-list} watches after the scrapes of real servers. */
@Tag("simulation")
class RecordedRosterTest {

    private static List<MemberConfig> watchedAfter(String recording, String more) throws Exception {
        Path directory = Path.of("src/test/resources/recordings", recording);
        ClusterConfig recorded =
                TestClusters.load(directory.resolve("quorumwatch.yaml")).get(0);
        String text = "clusters: [{name: c, profile: " + recorded.profile() + ", members: ['"
                + recorded.members().get(0).metrics()
                + "'], headers: {X-Token: a}, discover: {member-list: {allow: [10.77.0.0/24]}}" + more + "}]";
        ClusterConfig cluster = ConfigLoader.parse(text, Path.of("q.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        MemberTerms terms = MemberLists.terms(Profiles.load(), cluster);
        Roster roster = new Roster();
        var unusedSeeds = roster.resolve(cluster, terms, List.of());
        RecordedScrapes.play(directory, recorded, (scrape, reading) -> {
            var unusedNews = roster.observe(terms, scrape, reading);
            var unusedMembers = roster.resolve(cluster, terms, List.of());
        });
        return roster.resolve(cluster, terms, List.of()).members();
    }

    @Test
    void aServerThatAutopilotRemovedStaysUnlessTheSmallerClusterIsAccepted() throws Exception {
        assertThat(watchedAfter("consul/member-list-dead-server", ""))
                .extracting(MemberConfig::name)
                .containsExactly("consul-1", "consul-2", "consul-3");
        assertThat(watchedAfter("consul/member-list-dead-server", ", parameters: {committee-size: 2}"))
                .extracting(MemberConfig::name)
                .containsExactly("consul-2", "consul-3");
    }

    @Test
    void aNodeThatWasRemovedAndThenStoppedGoes() throws Exception {
        assertThat(watchedAfter("vault/planned-removal", ""))
                .extracting(MemberConfig::name)
                .containsExactly("vault-1", "vault-3", "vault-4");
    }

    @Test
    void theConfiguredAddressStaysIfNothingListensAtTheListedOne() throws Exception {
        assertThat(watchedAfter("nomad/member-list-raft-address", ""))
                .filteredOn(member -> member.name().equals("nomad-1.global"))
                .extracting(MemberConfig::displayUrl)
                .containsExactly("https://10.77.0.1:4646/v1/agent/self");
    }
}
