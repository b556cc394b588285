package io.quorumwatch.profile.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileTexts;
import io.quorumwatch.profile.reading.ProfileReport.Finding;
import io.quorumwatch.profile.reading.ProfileReport.Kind;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.testing.Pages;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProfileReportTest {

    private final Profile zipnet = Profiles.load().profile("zipnet");

    @Test
    void tellsWhatAPageSaysAndWhereItStands() {
        ProfileReport report = report(
                zipnet,
                "committee",
                null,
                null,
                Pages.of(
                        "mosaik_groups_leader_is_local{instance=\"acme\"} 1",
                        "mosaik_groups_bonds_active{group=\"g\"} 2",
                        "mosaik_groups_raft_committed{group=\"g\"} 9"));

        assertThat(report.found())
                .contains(
                        new Finding(Signal.LEADS, 1, Kind.DOCUMENTED, List.of("mosaik_groups_leader_is_local")),
                        new Finding(Signal.BONDS, 2, Kind.OWN, List.of("mosaik_groups_bonds_active")),
                        new Finding(Signal.COMMIT_INDEX, 9, Kind.OWN, List.of("mosaik_groups_raft_committed")));
        assertThat(report.missing()).contains(Signal.ROUNDS_FINALIZED, Signal.CLIENTS_REGISTERED);
        assertThat(report.instances()).containsExactly("acme");
        assertThat(report.groups()).containsExactly("g");
    }

    @Test
    void aSignalThatTakesSeveralLooksHasNoValueYet() {
        ProfileReport report =
                report(zipnet, "committee", null, null, Pages.of("mosaik_groups_raft_leader_changes{group=\"g\"} 4"));

        Finding leads = finding(report, Signal.LEADS);
        assertThat(leads.kind()).isEqualTo(Kind.OVER_TIME);
        assertThat(leads.value()).isNaN();
        assertThat(leads.families()).containsExactly("mosaik_groups_raft_leader_changes");
    }

    @Test
    void ofSeveralGroupsTheOneThatIsMeantCounts() {
        var page =
                Pages.of("mosaik_groups_raft_committed{group=\"g\"} 9", "mosaik_groups_raft_committed{group=\"h\"} 4");

        assertThat(finding(report(zipnet, "committee", null, null, page), Signal.COMMIT_INDEX)
                        .value())
                .isNaN();
        assertThat(finding(report(zipnet, "committee", null, "h", page), Signal.COMMIT_INDEX)
                        .value())
                .isEqualTo(4);
    }

    @Test
    void aPageOfAnotherInstanceLacksWhatOursWouldSay() {
        ProfileReport report = report(
                zipnet, "committee", "acme", null, Pages.of("mosaik_groups_leader_is_local{instance=\"preview\"} 1"));

        assertThat(report.missing()).contains(Signal.BONDS, Signal.COMMIT_INDEX);
        assertThat(report.found()).noneMatch(finding -> finding.kind() == Kind.DOCUMENTED);
        assertThat(report.instances()).containsExactly("preview");
    }

    @Test
    void anAggregatorIsNotAskedForTheCommitteesSignals() {
        ProfileReport report = report(zipnet, "aggregator", null, null, Pages.of("mosaik_network_ingress_bytes 5"));

        assertThat(report.missing()).contains(Signal.CATALOG_SIZE).doesNotContain(Signal.LEADS, Signal.IN_GROUP);
    }

    @Test
    void whatOnlyOneMemberTellsIsMissingNowhere() {
        Profile netsy = Profiles.load().profile("netsy");
        ProfileReport report = report(netsy, "node", null, null, Pages.of("netsy_state_primary{state=\"draining\"} 1"));

        assertThat(report.missing())
                .contains(Signal.COMMIT_INDEX)
                .doesNotContain(Signal.QUORUM_WRITES, Signal.STORAGE_DELAY, Signal.SERVERS_REGISTERED);
        assertThat(finding(report, Signal.CHANGES_LEAD).value())
                .as("said by the second of its sources")
                .isOne();
    }

    private static ProfileReport report(
            Profile profile, String role, @Nullable String instance, @Nullable String group, Page page) {
        return ProfileReport.of(profile, role, instance, group, page, Signals.NONE, null);
    }

    private static Finding finding(ProfileReport report, Signal signal) {
        return report.found().stream()
                .filter(finding -> finding.signal() == signal)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void reportsProfileDefinedSignalsAsFoundOrMissing() {
        Profile profile =
                ProfileTexts.read("p", name -> "signals: {depth: {metrics: queue_depth}, age: {metrics: queue_age}}");
        ProfileReport report =
                ProfileReport.of(profile, "member", null, null, Pages.of("queue_depth 3"), Signals.NONE, null);

        assertThat(report.named())
                .containsExactly(
                        new ProfileReport.Named("depth", 3, ProfileReport.Kind.OWN, List.of("queue_depth")),
                        new ProfileReport.Named("age", Double.NaN, null, List.of("queue_age")));
    }
}
