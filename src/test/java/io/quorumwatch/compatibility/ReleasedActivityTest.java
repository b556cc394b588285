package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.RecordFile;
import io.quorumwatch.history.RecordView;
import io.quorumwatch.history.StatusStrip;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.runtime.StoredActivity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the releases stored about the past of a cluster. */
class ReleasedActivityTest {

    private static final String INCIDENT = "kv-20261230T232718.732Z";
    private static final Instant STOPPED = Instant.parse("2026-12-30T23:28:20Z");

    @TempDir
    private Path journal;

    private void copy(String release, String name) throws IOException {
        Files.createDirectories(journal.resolve(name).getParent());
        Files.copy(Released.file(release + "/journal/" + name), journal.resolve(name));
    }

    @Test
    void restoresTheAcknowledgementAndWhoWasNotified() throws IOException {
        copy("e58e805a", "incidents/activity.json");
        IncidentActivity activity = new IncidentActivity();

        StoredActivity.sync(StateDirectories.of(journal), activity);

        assertThat(activity.snapshot().acknowledgements()).singleElement().satisfies(acknowledgement -> {
            assertThat(acknowledgement.incident()).isEqualTo(INCIDENT);
            assertThat(acknowledgement.author()).isEqualTo("on-call");
            assertThat(acknowledgement.note()).isEqualTo("replacing the disk");
            assertThat(acknowledgement.lapsed()).isFalse();
        });
        assertThat(activity.eventsOf(INCIDENT))
                .extracting(IncidentEvent::detail)
                .contains("Firing (page)");
    }

    /** The cluster was down for 20, 110, 230 and 63 s. */
    @Test
    void restoresThirtyDaysOfAvailability() throws IOException {
        copy("e58e805a", "history/status.json");
        ClusterRecords released = new ClusterRecords();
        RecordFile file = new RecordFile(StateDirectories.of(journal), released);
        file.restore();
        file.save();

        ClusterRecords converted = new ClusterRecords();
        new RecordFile(StateDirectories.of(journal), converted).restore();

        RecordView record = converted.view("kv", STOPPED);
        RecordView.Uptime month = record.uptime(record.from(), STOPPED);
        assertThat(month.serving()).hasSeconds(2_587_747);
        assertThat(month.unseen()).hasSeconds(3830);
        assertThat(record.outages())
                .extracting(outage -> outage.uptime().down().toSeconds())
                .containsExactly(20L, 110L, 230L, 63L);
        StatusStrip day = StatusStrip.ofDay(record);
        assertThat(day.intervals()).isEqualTo("r".repeat(95) + "n");
        assertThat(day.notReady()).hasSeconds(63);
        assertThat(day.affected()).hasSeconds(6);
    }

    @Test
    void restoresWhenAnAcknowledgementExpires() throws IOException {
        copy("5764e7b9", "incidents/activity.json");
        IncidentActivity activity = new IncidentActivity();

        StoredActivity.sync(StateDirectories.of(journal), activity);

        assertThat(activity.snapshot().acknowledgements())
                .singleElement()
                .satisfies(
                        acknowledgement -> assertThat(acknowledgement.until()).isEqualTo("2026-12-31T21:26:35.569Z"));
    }

    @Test
    void restoresOutagesStopsAndLastKnownMembersOfFormatTwo() throws IOException {
        copy("5764e7b9", "history/status.json");
        ClusterRecords records = new ClusterRecords();

        new RecordFile(StateDirectories.of(journal), records).restore();

        RecordView record = records.view("kv", Instant.parse("2026-12-31T19:27:00Z"));
        assertThat(record.outages())
                .extracting(outage -> outage.uptime().down().toMillis())
                .containsExactly(54_991L);
        assertThat(record.events()).extracting(event -> event.member()).containsExactly("m0", "m1");
        assertThat(records.members("kv").members())
                .extracting(member -> member.identity())
                .containsExactly("ccbe413f71eb1a72", "5ef5160ed0358f9", "6fd6fe53325cb50");
    }

    @Test
    void restoresTheObservationsOfTwoRunsAndTheAddressesOfMembers() throws IOException {
        copy("39af69a8", "history/status.json");
        ClusterRecords records = new ClusterRecords();

        new RecordFile(StateDirectories.of(journal), records).restore();

        RecordView record = records.view("kv", Instant.parse("2027-01-01T12:01:30Z"));
        assertThat(record.outages()).hasSize(2);
        assertThat(record.events()).extracting(event -> event.member()).containsExactly("m0", "m1", "m1");
        assertThat(records.members("kv").members())
                .extracting(member -> member.address())
                .containsExactly("http://127.0.0.1:31110", "http://127.0.0.1:31111", "http://127.0.0.1:31112");
    }

    @ParameterizedTest
    @CsvSource({
        "343d1c9e, 2027-01-02T07:19:00Z",
        "13a7a97d, 2027-01-03T08:58:00Z",
        "2df84bb3, 2027-01-04T03:59:00Z",
        "a258d5fa, 2027-01-04T19:02:00Z",
        "8400ddb1, 2027-01-05T13:10:00Z",
        "032a11ca, 2027-01-08T15:25:00Z",
        "c18abb5f, 2027-01-09T22:37:00Z"
    })
    void restoresTheOutageAndTheStopsThatLedToIt(String release, Instant now) throws IOException {
        copy(release, "history/status.json");
        ClusterRecords records = new ClusterRecords();

        new RecordFile(StateDirectories.of(journal), records).restore();

        RecordView record = records.view("kv", now);
        assertThat(record.outages()).hasSize(1);
        assertThat(record.events()).extracting(event -> event.member()).containsExactly("etcd-3", "etcd-2");
    }
}
