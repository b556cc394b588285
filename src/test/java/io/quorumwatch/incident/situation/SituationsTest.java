package io.quorumwatch.incident.situation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.logs.LogReader;
import io.quorumwatch.testing.Records;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a person reads about modelled clusters. */
class SituationsTest {

    @Test
    void aMemberHasStoppedOnlyWithASecondWitness() {
        Case cluster = Case.etcd(3).passes(30).refuses("m3").passes(3).firesFor("m3", "member-down");
        assertThat(message(cluster).title()).isEqualTo("acme is serving, but m3 refuses connections");

        cluster.bonds(1, "m1", "m2").passes(10);

        assertThat(message(cluster).title()).isEqualTo("acme is serving, but m3 has stopped");
    }

    @Test
    void anOutageIsAboutTheMissingVoterAndNotAboutARemovedMember() {
        List<MemberStatus.Peer> voters =
                List.of(new MemberStatus.Peer("id-m1", "m1", false), new MemberStatus.Peer("id-m2", "m2", false));
        Case cluster = Case.of("nomad", 3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .status(Records.memberStatus(null, null, null, voters, List.of(), false, null, null), "m1", "m2")
                .passes(60)
                .firesFor("m3", "member-down");
        assertThat(message(cluster).title()).contains("m3");

        cluster.isSilent("m2")
                .leads()
                .bonds(0, "m1")
                .passes(30)
                .firesFor("m2", "member-down")
                .fires("quorum-lost", "leader-absent");

        assertThat(message(cluster).title()).contains("m2").doesNotContain("m3");
        assertThat(message(cluster).step()).contains("m2").doesNotContain("m3");
    }

    @Test
    void aMessageQuotesOnlyTheMatchedPartOfAFatalError() {
        Case cluster = Case.etcd(3)
                .passes(30)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down");
        cluster.ledger.accept(
                read(
                        cluster,
                        "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"token\":\"s3cret\",\"error\":\"member 1 has already been bootstrapped\"}"));

        assertThat(message(cluster).facts()).contains("The log of m3 has the error \"has already been bootstrapped\".");
        assertThat(JsonForm.of(incident(cluster)).toString()).doesNotContain("s3cret");
    }

    @Test
    void aMemberWithAFatalErrorIsNotOfferedToRestoreQuorum() {
        Case cluster = Case.etcd(3)
                .passes(30)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down");
        cluster.ledger.accept(read(cluster, "{\"level\":\"fatal\",\"error\":\"walpb: crc mismatch\"}"));
        assertThat(message(cluster).step()).contains("fix its error before you start m3");

        cluster.refuses("m2")
                .bonds(0, "m1")
                .passes(20)
                .firesFor("m2", "member-down")
                .fires("quorum-lost");

        assertThat(message(cluster).step()).startsWith("Start m2").doesNotContain("m3");
    }

    @Test
    void anErrorThatTheMemberSurvivedIsNotQuoted() {
        Case cluster = Case.etcd(3).passes(30);
        cluster.ledger.accept(read(cluster, "failed to save snapshot: no space left on device"));
        cluster.passes(30).refuses("m3").bonds(1, "m1", "m2").passes(10).firesFor("m3", "member-down");

        assertThat(message(cluster).factText()).doesNotContain("no space");
    }

    @Test
    void aLossOfDataStaysInLaterMessagesAndInTheResolution() {
        Case cluster = Case.etcd(3).passes(30).fires("history-lost");
        String loss = Prose.clause(cluster.plan().text().summary("history-lost", null));
        assertThat(new IncidentSummary(incident(cluster), cluster.plan())
                        .leading()
                        .row())
                .isEqualTo("data-lost");

        cluster.refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down")
                .calms("history-lost", null)
                .passes(300);

        assertThat(message(cluster).title()).endsWith("m3 has stopped");
        assertThat(message(cluster).factText()).contains(loss);
        Incident resolved = incident(cluster).resolvedAs(Resolution.RECOVERED, cluster.now());
        assertThat(new IncidentSummary(resolved, cluster.plan()).text()).contains(loss);
    }

    @Test
    void aChoreHidesNoFailedMember() {
        Case cluster = Case.etcd(3).passes(30).firesFor("m1", "certificate-expiring");
        cluster.refuses("m3").bonds(1, "m1", "m2").passes(10).firesFor("m3", "member-down");

        assertThat(message(cluster).title()).endsWith("m3 has stopped");
        assertThat(message(cluster).facts().get(0)).startsWith("Also, a certificate for m1");
    }

    @Test
    void aPageOfAnotherFaultComesBeforeAWarningThatIsHigherInTheTable() {
        Case cluster = Case.etcd(3).passes(30).fires("certificate-expiring", "m1", Severity.PAGE, Map.of());
        cluster.refuses("m3").bonds(1, "m1", "m2").passes(10).firesFor("m3", "member-down");

        assertThat(message(cluster).title()).contains("a certificate for m1");
        assertThat(message(cluster).facts().get(0)).isEqualTo("Also, m3 has stopped.");
    }

    @Test
    void situationsSurviveJson() {
        Incident incident =
                incident(Case.etcd(3).passes(30).refuses("m3").passes(10).firesFor("m3", "member-down"));

        Incident read =
                JsonForm.read(Incident.class, new JsonObject(new JsonObject(JsonForm.of(incident)).encode()).getMap());

        assertThat(read.situations()).isNotEmpty().isEqualTo(incident.situations());
    }

    private static LogEvent read(Case cluster, String line) {
        ClusterConfig config = cluster.plan().cluster();
        return new LogReader(Profiles.load().profile(config).logs(), config, instance -> false)
                .read("m3", line, cluster.now());
    }

    private static Incident incident(Case cluster) {
        var unused = cluster.ledger.evaluate(cluster.now());
        return cluster.ledger.open();
    }

    @Test
    void aStoppedMemberComesBeforeTheCrashLoopOfOneThatServes() {
        Case cluster = Case.etcd(3)
                .passes(30)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(20)
                .firesFor("m3", "member-down");
        List<String> starts = List.of(
                cluster.now().minusSeconds(400).toString(),
                cluster.now().minusSeconds(20).toString());
        cluster.fires("crash-loop", "m2", Severity.WARNING, Map.of(Figures.TIMES, starts));

        assertThat(message(cluster).title()).endsWith("but m3 has stopped");
        assertThat(message(cluster).factText()).contains("m2 restarted twice");
        assertThat(message(cluster).step()).contains("m3").doesNotContain("m2");
    }

    private static Message message(Case cluster) {
        return new MessageComposer(new IncidentSummary(incident(cluster), cluster.plan())).compose("");
    }
}
