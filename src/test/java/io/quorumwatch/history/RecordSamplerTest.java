package io.quorumwatch.history;

import static io.quorumwatch.history.SampledCluster.START;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.history.ClusterRecords.Cursor;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.history.RecordView.State;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RecordSamplerTest {

    private final SampledCluster acme = new SampledCluster(START);

    @Test
    void showsTheWorstStatusOfEachInterval() {
        acme.serves(1799);
        acme.status = HealthStatus.AFFECTED;
        acme.serves(1);
        acme.status = HealthStatus.NOT_READY;
        acme.serves(2);
        acme.status = HealthStatus.READY;
        acme.serves(10);

        assertThat(day()).isEqualTo(strip("u".repeat(93) + "ran", 1809, 1, 2));
        assertThat(StatusStrip.Scale.DAY.from(acme.now)).isEqualTo("2026-04-30T12:45:00Z");
        assertThat(StatusStrip.ofMonth(acme.view()).intervals()).isEqualTo("u".repeat(29) + "p");
    }

    @Test
    void aSteadyClusterIsRecordedOncePerStateUnlessItsHealthIsImpaired() {
        ClusterState state = Case.etcd(3).passes(60).state();
        Instant now = state.reading().answeredAt();
        ClusterSample sample = new ClusterSample(state.timeline().counted(), state, false, false, null);
        ClusterSample planned = new ClusterSample(sample.periods(), state, false, true, null);
        ObservationBuilder builder = new ObservationBuilder(0, List.of());
        assertThat(builder.hasRecorded(sample, ObservedStatus.READY, now)).isFalse();

        assertThat(builder.add(sample, ObservedStatus.READY, now, now)).isTrue();
        assertThat(builder.hasRecorded(sample, ObservedStatus.READY, now)).isTrue();
        assertThat(builder.hasRecorded(sample, ObservedStatus.AFFECTED, now)).isFalse();

        var unused = builder.add(planned, ObservedStatus.READY, now, now);
        assertThat(builder.hasRecorded(planned, ObservedStatus.READY, now)).isFalse();
    }

    @Test
    void aPauseAndAStartAreUnobserved() {
        acme.serves(600);
        acme.leap(Kind.UNSEEN, Duration.ofSeconds(2080));
        acme.status = HealthStatus.NOT_READY;
        acme.reason = "not-looked-yet";
        acme.pass(Kind.UNSEEN, 20);
        acme.status = HealthStatus.AFFECTED;
        acme.serves(10);

        assertThat(day()).isEqualTo(strip("u".repeat(92) + "puur", 610, 0, 0));
    }

    @Test
    void downtimeThatHealthDidNotShowCounts() {
        acme.serves(20);
        acme.timeline = acme.timeline.with(new Period(Kind.DOWN, acme.now.minusSeconds(6), acme.now, "failover", "m0"));
        acme.serves(20);

        assertThat(day()).isEqualTo(strip("u".repeat(95) + "n", 34, 0, 6));
    }

    @Test
    void agreesWithARandomTimelineThatCorrectsItsPast() {
        Random random = new Random(1);
        Kind kind = Kind.SERVING;
        acme.serves(20);
        for (int second = 0; second < 3000; second++) {
            kind = random.nextInt(15) == 0 ? List.of(Kind.values()).get(random.nextInt(3)) : kind;
            acme.timeline =
                    acme.timeline.with(new Period(kind, acme.now.minusSeconds(random.nextInt(10)), acme.now, "", null));
            acme.pass(kind, 1);

            assertThat(acme.month().down()).hasMillis(acme.timeline.totals().downMs());
            assertThat(acme.month().serving()).hasMillis(acme.timeline.totals().servingMs());
        }
        assertThat(acme.view().outages()).hasSize(acme.timeline.totals().outages());
    }

    @Test
    void unseenTimeNeitherSplitsAnOutageNorCountsAsDown() {
        acme.serves(10);
        acme.fails(20);
        acme.leap(Kind.UNSEEN, Duration.ofSeconds(15));
        acme.fails(5);
        assertThat(acme.view().outages()).singleElement().returns(null, Outage::servingAt);

        acme.serves(10);

        assertThat(acme.view().outages()).singleElement().satisfies(outage -> {
            assertThat(outage.from()).isEqualTo(START.plusSeconds(10));
            assertThat(outage.servingAt()).isEqualTo(START.plusSeconds(50));
            assertThat(outage.uptime().down()).hasSeconds(25);
            assertThat(outage.uptime().unseen()).hasSeconds(15);
        });
    }

    @Test
    void downtimeInAWindowIsApart() {
        acme.planned = true;
        acme.serves(10);
        acme.fails(20);
        acme.planned = false;
        acme.fails(5);

        assertThat(acme.month().down()).hasSeconds(25);
        assertThat(acme.month().planned()).hasSeconds(20);
        assertThat(acme.view().periods())
                .extracting(RecordView.Period::state)
                .containsExactly(State.SERVING, State.PLANNED, State.DOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT5S", "-PT5S", "PT2H", "-PT2H", "P400D", "-P400D"})
    void aWrongClockLosesNothingOnceItIsCorrected(Duration step) {
        acme.serves(60);
        acme.fails(26);
        acme.serves(60);
        acme.stepClock(step);
        acme.leap(Kind.SERVING, Duration.ofHours(2));
        acme.fails(10);
        acme.serves(10);
        acme.stepClock(step.negated());
        acme.serves(10);

        assertThat(acme.month().down()).hasSeconds(36);
        assertThat(acme.month().serving()).hasSeconds(7340);
        assertThat(acme.view().outages())
                .extracting(Outage::from)
                .containsExactly(START.plusSeconds(60), START.plusSeconds(7346));
    }

    @ParameterizedTest
    @ValueSource(strings = {"P400D", "-P400D"})
    void aStartWithAWrongClockDeletesNothing(Duration error) {
        acme.serves(60);
        acme.fails(26);
        SampledCluster restarted = new SampledCluster(acme.now.plus(error));
        restarted.records.restore(acme.records.snapshot());
        restarted.leap(Kind.SERVING, Duration.ofHours(3));
        restarted.stepClock(error.negated());

        assertThat(restarted.month().down()).hasSeconds(26);
    }

    @Test
    void anAgentThatAloneLostTheClusterAddsNoDowntime() throws IOException {
        SampledCluster firewalled = new SampledCluster(START);
        firewalled.serves(20);
        firewalled.fails(2);
        firewalled.disputed = true;
        firewalled.fails(60);
        acme.serves(100);

        fetch(firewalled.records, acme.records, Cursor.START);

        assertThat(acme.month().down()).isZero();
        assertThat(acme.month().serving()).hasSeconds(100);
    }

    @Test
    void downtimeThatOnlyOneAgentDatedBackCounts() throws IOException {
        SampledCluster quicker = new SampledCluster(START);
        quicker.serves(20);
        quicker.disputed = true;
        quicker.fails(6);
        quicker.serves(10);
        acme.serves(36);

        fetch(quicker.records, acme.records, Cursor.START);

        assertThat(acme.month().down()).hasSeconds(6);
    }

    @Test
    void aLargeHistoryArrivesInBatches() throws IOException {
        List<Span> spans = List.of(Span.of(Span.Kind.DOWN, 0, 1));
        for (int i = 0; i < ClusterRecords.BATCH_SIZE * 3 / 4; i++) {
            acme.records.add("c" + i, new Observation("o" + i, 1, spans, List.of()));
        }
        ClusterRecords joined = new ClusterRecords();

        Cursor cursor = fetch(acme.records, joined, Cursor.START);
        assertThat(joined.snapshot()).hasSizeLessThan(acme.records.snapshot().size());
        cursor = fetch(acme.records, joined, cursor);

        assertThat(joined.snapshot()).isEqualTo(acme.records.snapshot());
        assertThat(acme.records.changesAfter(cursor).changes()).isEmpty();
    }

    @Test
    void aRecordFollowsARename() {
        acme.records.configure(Map.of("acme", Set.of("a")), Map.of());
        acme.fails(26);

        acme.records.configure(Map.of("prod", Set.of("a")), Map.of("acme", "prod"));

        assertThat(acme.records.view("prod", acme.now).outages()).hasSize(1);
        assertThat(acme.records.addresses()).containsOnlyKeys("prod");
    }

    @Test
    void isBoundedInSizeAndAge() {
        for (int i = 0; i < ObservationBuilder.MAX_PER_KIND + 10; i++) {
            acme.leap(Kind.SERVING, Duration.ofSeconds(5));
            acme.leap(Kind.DOWN, Duration.ofSeconds(5));
        }
        assertThat(acme.view().outages()).hasSize(ObservationBuilder.MAX_PER_KIND);

        acme.stepClock(Duration.ofSeconds(5));
        acme.leap(Kind.SERVING, Duration.ofDays(31));

        assertThat(acme.records.record("acme").observations()).singleElement().returns(2, Observation::size);
    }

    @Test
    void aRemovedClusterIsDeletedOnlyByAClockThatIsTrusted() {
        acme.fails(26);

        acme.records.prune(START.plus(Duration.ofDays(31)), false);
        acme.records.prune(START.plus(Duration.ofDays(29)), true);
        assertThat(acme.records.snapshot()).containsKey("acme");

        acme.records.prune(START.plus(Duration.ofDays(31)), true);
        assertThat(acme.records.snapshot()).isEmpty();
    }

    @CanIgnoreReturnValue
    static Cursor fetch(ClusterRecords from, ClusterRecords into, Cursor cursor) throws IOException {
        return RecordCodec.merge(into, RecordCodec.respond(from, RecordCodec.request(cursor)));
    }

    private StatusStrip day() {
        return StatusStrip.ofDay(acme.view());
    }

    private static StatusStrip strip(String intervals, int ready, int affected, int notReady) {
        return new StatusStrip(
                intervals, Duration.ofSeconds(ready), Duration.ofSeconds(affected), Duration.ofSeconds(notReady));
    }
}
