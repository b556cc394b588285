package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.state.OutdatedNodes;
import io.quorumwatch.state.Service;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A Patroni primary that the configuration lacks, and the outages that resemble it. */
@Tag("simulation")
class UnconfiguredPrimaryTest {

    /** Seconds of the recordings: shortly before the new primary crashes, and shortly after the other was promoted. */
    private static final int WARNED = 140;

    private static final int SUCCEEDED = 62;

    /** In the recording of a rejoined primary, its host has power again, and its successor's has not. */
    private static final int BOTH_LOST = 138;

    /** m0 is the primary on timeline 1. */
    private static SignalCluster withPrimary() {
        SignalCluster cluster = new SignalCluster("profile: patroni", 3);
        cluster.members.forEach(
                member -> member.set("locked", 1).set("streaming", 1).set("holds-lock", 0));
        cluster.member(0).set("streaming", 0).set("holds-lock", 1);
        cluster.run(20);
        return cluster;
    }

    /** m0 was the primary on timeline 1, and now all three stream on timeline 2. */
    private static SignalCluster afterSwitchover() {
        SignalCluster cluster = withPrimary();
        cluster.members.forEach(member ->
                member.set("leads", 0).set("streaming", 1).set("holds-lock", 0).set("term", 2));
        return cluster;
    }

    @Test
    void aRecordedSwitchoverWarnsAndNamesTheNode() {
        Replayed replayed = Replayed.of("recordings/patroni/unconfigured-primary");
        Incident warning = replayed.incidentAt(WARNED);

        assertThat(replayed.healthBetween(5, WARNED)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(warning.severity()).isEqualTo(Severity.WARNING);
        assertThat(warning.summary()).contains("is serving", "pg-4", "writes are unchecked");
        for (String node : List.of("pg-1", "pg-2", "pg-3")) {
            assertThat(replayed.adviceAt(WARNED - 50, node).safe()).isFalse();
            assertThat(replayed.adviceAt(WARNED, node).safe()).isFalse();
        }
        assertThat(replayed.healthBetween(WARNED, Replayed.END)).contains(HealthStatus.NOT_READY);
    }

    @Test
    void aRecordedFailoverEndsTheOutageAlthoughTheFormerPrimaryStaysDown() {
        Replayed replayed = Replayed.of("recordings/patroni/unconfigured-successor");

        assertThat(replayed.healthBetween(5, SUCCEEDED)).contains(HealthStatus.NOT_READY);
        assertThat(replayed.healthBetween(SUCCEEDED, Replayed.END)).doesNotContain(HealthStatus.NOT_READY);
        // A further fault behind the stopped node would send no message.
        assertThat(replayed.incidentAt(Replayed.END).situations().get(0).title())
                .contains("pg-4");
    }

    @Test
    void theFormerPrimaryStaysStoppedOnceItsUnconfiguredSuccessorIsLost() {
        Replayed replayed = Replayed.of("recordings/patroni/unconfigured-primary-lost");

        assertThat(replayed.adviceAt(25, "pg-1").reason().word())
                .as("while its successor serves")
                .isNotEqualTo("data-at-risk");
        assertThat(replayed.adviceAt(75, "pg-1").reason().word()).isEqualTo("data-at-risk");
        assertThat(replayed.incidentAt(75).causes())
                .filteredOn(cause -> cause.proven())
                .isNotEmpty()
                .allSatisfy(cause -> assertThat(cause.next()).contains("Keep pg-1 stopped", "patronictl history"));
    }

    @Test
    void aFormerPrimaryThatHasRejoinedIsStartedBeforeAnyFailover() {
        Replayed replayed = Replayed.of("recordings/patroni/unconfigured-primary-rejoined");

        assertThat(replayed.adviceAt(BOTH_LOST, "pg-1").safe()).isTrue();
        assertThat(replayed.incidentAt(BOTH_LOST).situations().get(0).next())
                .contains("patronictl history", "start pg-1")
                .doesNotContain("stopped", "loses nothing");
    }

    @Test
    void theStepThatKeepsANodeStoppedStartsOnlyTheOthers() {
        Situation situation = Replayed.of("recordings/patroni/unconfigured-primary-lost")
                .incidentAt(75)
                .situations()
                .get(0);

        assertThat(situation.next()).contains("Keep pg-1 stopped", "start each other absent node");
        assertThat(situation.next()).doesNotContain("start each before");
    }

    @Test
    void aFormerPrimaryThatNeverRejoinedIsOutdatedAfterAPowerCut() {
        SignalCluster cluster = afterSwitchover();
        cluster.member(0).stop();
        cluster.run(20);
        stopAll(cluster);

        assertThat(isOutdated(cluster)).isTrue();
        assertThat(cluster.incident().situations().get(0).next()).contains("Keep m0 stopped");
    }

    @Test
    void aFormerPrimaryThatHasRejoinedIsNotSaidToHaveTheLatestWritesAfterAPowerCut() {
        SignalCluster cluster = afterSwitchover();
        cluster.run(20);
        cluster.member(0).signals.remove("term");
        cluster.run(2);
        stopAll(cluster);

        assertThat(isOutdated(cluster))
                .as("although it reported no timeline while it stopped")
                .isFalse();
        assertThat(cluster.incident().situations().get(0).next())
                .startsWith("A node that the agent could not see was the last primary");
    }

    @Test
    void aReplicaThatWasPromotedByHandOutdatesNoPrimary() {
        SignalCluster cluster = withPrimary();
        cluster.member(1).set("leads", 1).set("streaming", 0).set("term", 2);
        cluster.run(5);
        cluster.member(1).set("leads", 0);
        cluster.run(5);
        cluster.member(0).stop();
        cluster.run(5);
        stopAll(cluster);

        assertThat(isOutdated(cluster)).isFalse();
    }

    @Test
    void aReplacedPrimaryThatOutlivesItsReplicasIsStillOutdated() {
        SignalCluster cluster = withPrimary();
        cluster.member(0).set("holds-lock", 0);
        List.of(1, 2).forEach(replica -> cluster.member(replica).set("term", 2));
        cluster.run(15);
        List.of(1, 2).forEach(replica -> cluster.member(replica).stop());
        cluster.run(2);
        stopAll(cluster);

        assertThat(isOutdated(cluster)).isTrue();
    }

    @Test
    void aRebuiltReplicaOutdatesNoPrimaryByItsFormerTimeline() {
        SignalCluster cluster = withPrimary();
        cluster.member(1).set("streaming", 0).set("term", 2);
        cluster.run(5);
        cluster.member(1).set("streaming", 1).set("term", 1);
        cluster.run(5);
        stopAll(cluster);

        assertThat(isOutdated(cluster)).isFalse();
    }

    @Test
    void timelinesFromBeforeARestoreAreForgotten() {
        SignalCluster cluster = afterSwitchover();
        cluster.members.forEach(member -> member.set("term", 5));
        cluster.run(5);
        cluster.member(2).stop();
        cluster.member(0).set("term", 1).set("leads", 1).set("holds-lock", 1).set("streaming", 0);
        cluster.member(1).set("term", 1);
        cluster.run(20);
        cluster.member(0).stop();
        cluster.run(5);
        assertThat(isOutdated(cluster))
                .as("by the timeline of a replica that stopped before")
                .isFalse();

        cluster.member(1).set("term", 2);
        cluster.run(5);
        stopAll(cluster);
        assertThat(isOutdated(cluster))
                .as("in spite of its own earlier timeline")
                .isTrue();
    }

    private static void stopAll(SignalCluster cluster) {
        cluster.members.forEach(SignalCluster.Member::stop);
        cluster.run(60);
    }

    private static boolean isOutdated(SignalCluster cluster) {
        return new OutdatedNodes(cluster.watch.clusterState(), cluster.now).contains("m0");
    }

    @Test
    void anAgentThatStartsLaterReliesOnTheNodeList() throws IOException {
        Path directory = Path.of("src/test/resources/recordings/patroni/unconfigured-primary");
        try (RecordedPages pages = new RecordedPages(directory)) {
            RecordedLook scrape = pages.next();
            Instant start = scrape.askedAt();
            VirtualWatch watch = new VirtualWatch(
                    TestClusters.load(directory.resolve(RecordingFiles.CONFIG)).get(0),
                    start,
                    any -> FamilyFilter.NONE);
            for (; scrape.askedAt().isBefore(start.plusSeconds(WARNED)); scrape = pages.next()) {
                if (scrape.askedAt().isAfter(start.plusSeconds(WARNED - 10))) {
                    watch.look(scrape);
                }
            }

            assertThat(watch.clusterState().service(scrape.askedAt()).serves()).isTrue();
            assertThat(watch.clusterState().timeline().downtimes()).isEmpty();
        }
    }

    @Test
    void itIsNoOutageAndNoVoter() {
        SignalCluster cluster = afterSwitchover();

        assertThat(cluster.run(120)).allMatch(Service::serves);
        assertThat(cluster.watch.firing()).singleElement().asString().contains("primary-unwatched");
        assertThat(cluster.incident().summary()).contains("writes are unchecked");
        assertThat(cluster.watch.clusterState().membership().votes()).isEqualTo(3);
    }

    @Test
    void aRecordedSwitchoverInAStandbyClusterWarnsAndNamesTheNode() {
        Replayed replayed = Replayed.of("recordings/patroni/unconfigured-standby-leader");

        assertThat(replayed.incidents()).noneMatch(each -> each.severity().pages());
        assertThat(replayed.healthBetween(45, Replayed.END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(replayed.incidentAt(Replayed.END).summary()).contains("is serving", "pg-3");
        for (String node : List.of("pg-1", "pg-2")) {
            assertThat(replayed.adviceAt(50, node).safe()).isFalse();
            assertThat(replayed.adviceAt(Replayed.END, node).safe()).isFalse();
        }
    }

    /** m0 was the standby leader, and now all three stream on the same timeline. */
    private static SignalCluster afterStandbySwitchover() {
        SignalCluster cluster = afterSwitchover();
        cluster.members.forEach(member -> member.set("term", 1).set("standby-cluster", 1));
        return cluster;
    }

    @Test
    void aStandbyLeaderNeedsNoNewTimeline() {
        SignalCluster cluster = afterStandbySwitchover();

        assertThat(cluster.run(120)).allMatch(Service::serves);
        assertThat(cluster.watch.firing()).singleElement().asString().contains("primary-unwatched");
    }

    @Test
    void aStandbyLeaderThatDoesNotRespondMayStillHoldTheLock() {
        SignalCluster cluster = afterStandbySwitchover();
        cluster.member(0).stop();
        cluster.run(120);

        assertThat(cluster.watch.fired()).doesNotContain("primary-unwatched");
    }

    static Stream<Named<Consumer<SignalCluster>>> standbyOutages() {
        return Stream.of(
                Named.of("the lock is free", each("locked", 0)),
                Named.of("no replica streams", each("streaming", 0)),
                Named.of(
                        "a configured node holds the lock",
                        cluster -> cluster.member(1).set("holds-lock", 1)),
                Named.of(
                        "the holder has lost the DCS",
                        cluster -> cluster.member(0).set("locked", 0)),
                Named.of("the promotion of the cluster hangs", each("standby-cluster", 0)));
    }

    @ParameterizedTest
    @MethodSource("standbyOutages")
    void withoutAllOfItsEvidenceAStandbyClusterIsDown(Consumer<SignalCluster> fault) {
        SignalCluster cluster = afterStandbySwitchover();
        fault.accept(cluster);
        cluster.run(15);

        assertThat(cluster.run(90)).allMatch(Service::fails);
        assertThat(cluster.hasPaged()).isTrue();
    }

    static Stream<Named<Consumer<SignalCluster>>> outages() {
        return Stream.of(
                Named.of("replicas stream from a demoted primary", each("term", 1)),
                Named.of("the lock is free", each("locked", 0)),
                Named.of("no replica streams", each("streaming", 0)),
                Named.of("a promotion hangs", cluster -> cluster.member(1).set("holds-lock", 1)),
                Named.of(
                        "a node may hold the lock",
                        cluster -> cluster.member(1).signals.remove("holds-lock")));
    }

    private static Consumer<SignalCluster> each(String signal, double value) {
        return cluster -> cluster.members.forEach(member -> member.set(signal, value));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void withoutAllOfItsEvidenceTheClusterIsDown(Consumer<SignalCluster> fault) {
        SignalCluster cluster = afterSwitchover();
        fault.accept(cluster);
        cluster.run(15);

        assertThat(cluster.run(90)).allMatch(Service::fails);
        assertThat(cluster.hasPaged()).isTrue();
    }
}
