package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DashboardTest {

    private final JsonNode dashboard;

    DashboardTest() throws IOException {
        dashboard = new ObjectMapper().readTree(Dashboard.json(Scope.builtIn()));
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, raft_lag fsync database_size, _round attestation chain_ node_component answer_figure",
        "zipnet, rounds_finalized round_participants, fsync database chain_",
        "mosaik, leaders bonds, _round attestation database",
        "netsy, leaders raft_lag member_elector sync-path required-receipts quorum-writes-slow, fsync database _round",
        "zksync, node_component, bonds raft_lag chain_",
        "interop, messages_total messages_invalid, member_role leaders bonds node_component"
    })
    void eachProfileHasARowForItsOwnClustersAndMetrics(String profile, String shown, String omitted) {
        JsonNode row = dashboard.findParents("repeat").stream()
                .filter(each -> each.path("title").asText().startsWith(profile))
                .findFirst()
                .orElseThrow();
        String variable = row.path("repeat").asText();

        assertThat(row.findValuesAsText("expr"))
                .allMatch(query -> query.contains("'$" + variable + "'"))
                .asString()
                .contains(shown.split(" "))
                .doesNotContain(omitted.split(" "));
        assertThat(dashboard.at("/templating/list"))
                .filteredOn(each -> each.path("name").asText().equals(variable))
                .singleElement()
                .asString()
                .contains("profile='" + profile + "'");
    }

    @Test
    void chartsHaveTitlesAndDoNotBridgeGaps() {
        assertThat(dashboard.findParents("targets"))
                .allMatch(panel -> !panel.path("title").asText().isBlank())
                .filteredOn(panel -> !panel.path("type").asText().matches("table|heatmap"))
                .extracting(panel ->
                        panel.at("/fieldConfig/defaults/custom/spanNulls").asText())
                .containsOnly("false");
    }

    @Test
    void theOverviewHasAHeatmapOfParticipantsWithARowPerInstance() {
        assertThat(dashboard.path("panels"))
                .filteredOn(panel -> panel.path("type").asText().equals("heatmap"))
                .singleElement()
                .satisfies(panel -> {
                    assertThat(panel.at("/targets/0/expr").asText())
                            .contains("by (watched)", "quorumwatch_round_participants")
                            .doesNotContain("$watched");
                    assertThat(panel.at("/targets/0/legendFormat").asText()).isEqualTo("{{watched}}");
                    assertThat(panel.at("/options/calculate").asText()).isEqualTo("false");
                });
    }

    @Test
    void thePanelsThatSuitEverySystemComeFirst() {
        assertThat(dashboard.findParents("targets").subList(0, 4))
                .extracting(panel -> panel.path("title").asText())
                .containsExactly(
                        "Health", "Firing conditions", "Share of time serving", "Clusters with an open incident");
    }

    @Test
    void forZipnetTheRoundRateAndTheLeaderGridOfAllInstancesComeFirst(@TempDir Path directory) throws IOException {
        AgentConfig zipnet = TestClusters.loadAll(Files.writeString(
                directory.resolve("zipnet.yaml"),
                "clusters: [{name: acme, profile: zipnet, members: ['127.0.0.1:9000']}]"));
        List<JsonNode> first = new ObjectMapper()
                .readTree(Dashboard.json(Scope.of(zipnet)))
                .findParents("targets")
                .subList(0, 2);
        assertThat(first)
                .extracting(panel -> panel.path("title").asText())
                .containsExactly("Round rate by instance", "Leader grid");
        assertThat(first).asString().doesNotContain("$watched");
    }

    @Test
    void theRolesPanelMapsEveryMemberStateToItsName() {
        JsonNode panel = dashboard.findParents("targets").stream()
                .filter(each -> each.path("title").asText().equals("Roles"))
                .findFirst()
                .orElseThrow();
        List<String> roles =
                Arrays.stream(MemberState.values()).map(MemberState::word).toList();

        assertThat(panel.at("/fieldConfig/defaults/mappings").findValuesAsText("text"))
                .isEqualTo(roles.stream().map(role -> role.replace('_', ' ')).toList());
        for (String role : roles) {
            assertThat(panel.at("/targets/0/expr").asText())
                    .contains(roles.indexOf(role) + " * quorumwatch_member_role{watched=~'$watched', role='" + role
                            + "'}");
        }
    }

    @Test
    void panelIdsAreUniqueAcrossCollapsedRows() {
        assertThat(dashboard.findValues("id"))
                .filteredOn(JsonNode::isInt)
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }
}
