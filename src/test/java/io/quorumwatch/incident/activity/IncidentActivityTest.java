package io.quorumwatch.incident.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.runtime.StoredActivity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncidentActivityTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final IncidentActivity activity = new IncidentActivity();

    @TempDir
    private Path directory;

    @Test
    void recordsWhenAConditionEndsButNoEndForARemovedCluster() {
        activity.update(incident(0, "m0", "m1"));
        activity.update(incident(5, "m0"));
        activity.update(incident(5, "m0").closed(START.plusSeconds(9)));

        assertThat(activity.eventsOf("kv-1"))
                .containsExactly(new IncidentEvent("kv-1", START.plusSeconds(5), "ended", "member-down", "m1"));
    }

    @Test
    void heldAndFailedMessagesDisplaceNoOtherEvent() {
        for (int i = 0; i < 200; i++) {
            String kind = i % 2 == 0 ? IncidentEvent.HELD : IncidentEvent.FAILED;
            activity.add(new IncidentEvent(
                    "kv-1", START.plusSeconds(i), kind, "chat" + i, "Firing (page): x", "page", null));
        }
        for (int i = 200; i < 400; i++) {
            activity.add(new IncidentEvent("kv-1", START.plusSeconds(i), IncidentEvent.NOTIFIED, "pager" + i, ""));
        }

        assertThat(activity.eventsOf("kv-1"))
                .filteredOn(each -> each.kind().equals(IncidentEvent.NOTIFIED))
                .hasSize(IncidentActivity.MAX_EVENTS_PER_INCIDENT)
                .map(IncidentEvent::subject)
                .startsWith("pager200");
    }

    @Test
    void aCopyWithoutItsReasonIsTheSameEventInEitherOrder() throws IOException {
        IncidentEvent whole =
                new IncidentEvent("kv-1", START, IncidentEvent.NOTIFIED, "chat", "Resolved", "resolved", null);
        IncidentEvent relayed = new IncidentEvent("kv-1", START, IncidentEvent.NOTIFIED, "chat", "Resolved");
        activity.add(relayed);
        ActivitySnapshot older = ActivitySnapshot.decode(activity.snapshot().encode(), directory);
        assertThat(new String(older.encode(), StandardCharsets.UTF_8)).doesNotContain("reason");

        activity.add(whole);
        activity.merge(older);

        assertThat(ActivitySnapshot.decode(activity.snapshot().encode(), directory)
                        .events())
                .containsExactly(whole);
    }

    @Test
    void anOlderCopyDoesNotReviveALapsedAcknowledgement() {
        activity.acknowledge(incident(0, "m0"), "ann", "", START);
        ActivitySnapshot older = activity.snapshot();
        activity.update(incident(5, "m0", "m1"));
        activity.merge(older);
        assertThat(activity.covering(incident(9, "m0"))).isNull();

        activity.acknowledge(incident(9, "m0"), "bob", "", START.minusSeconds(60));
        assertThat(activity.covering(incident(9, "m0")).author()).isEqualTo("bob");
    }

    @Test
    void aLapseIsListedOnceWithItsReasonAlthoughTheAgentsSawOtherStates() {
        IncidentActivity peer = new IncidentActivity();
        activity.acknowledge(incident(0, "m0"), "ann", "", START);
        peer.merge(activity.snapshot());

        activity.update(incident(5, "m0", "m1"));
        peer.update(incident(7, "m0", "m1", "m2"));
        activity.merge(peer.snapshot());
        activity.acknowledge(incident(9, "m0", "m1"), "ann", "", START.plusSeconds(9));
        activity.update(incident(12, "m0", "m1", "m2"));

        assertThat(activity.eventsOf("kv-1"))
                .map(each -> Duration.between(START, each.at()).toSeconds() + " " + each.kind() + " " + each.detail())
                .containsExactly(
                        "0 acknowledged ",
                        "5 acknowledgement-lapsed There is a new fault: member-down on m1.",
                        "9 acknowledged ",
                        "12 acknowledgement-lapsed There is a new fault: member-down on m2.");
    }

    @Test
    void aRepeatRenewsTheExpiryAndNeitherItNorTheResolutionAddsAnEvent() {
        Incident incident = incident(0, "m0");
        activity.acknowledge(incident, "ann", "disk", START, Duration.ofHours(2));
        ActivitySnapshot older = activity.snapshot();
        activity.acknowledge(incident, "ann", "disk", START.plusSeconds(5), Duration.ofSeconds(60));
        activity.merge(older);

        assertThat(activity.covering(incident).until()).isEqualTo(START.plusSeconds(65));
        activity.update(incident.closed(START.plusSeconds(9)));
        assertThat(activity.eventsOf("kv-1")).extracting(IncidentEvent::kind).containsExactly("acknowledged");
    }

    @Test
    void aFingerprintAllowsAnImprovementButNoFurtherFault() {
        String seen = Extent.fingerprint(incident(0, "m0", "m1"));

        assertThat(Extent.hasGrown(seen, incident(5, "m0"))).isFalse();
        assertThat(Extent.hasGrown(seen, incident(5, "m0", "m2"))).isTrue();
        assertThat(Extent.hasGrown("", incident(5, "m0"))).isTrue();
    }

    @Test
    void expiresOnceOnEveryAgentAndStaysExpiredAfterAClockStep() throws IOException {
        IncidentActivity peer = new IncidentActivity();
        List<IncidentActivity> both = List.of(activity, peer);
        both.forEach(each -> each.update(incident(0, "m0")));
        activity.acknowledge(incident(0, "m0"), "ann", "", START, Duration.ofSeconds(60));
        peer.merge(ActivitySnapshot.decode(activity.snapshot().encode(), directory));

        both.forEach(each -> each.expire(START.plusSeconds(59)));
        assertThat(both).allMatch(each -> each.isAcknowledged("kv"));
        activity.expire(START.plusSeconds(60));
        peer.expire(START.plusSeconds(62));
        both.forEach(each -> each.expire(START));

        assertThat(both).noneMatch(each -> each.isAcknowledged("kv"));
        activity.merge(peer.snapshot());
        assertThat(activity.eventsOf("kv-1"))
                .extracting(IncidentEvent::kind)
                .containsExactly("acknowledged", "acknowledgement-expired");
    }

    @Test
    void aCopyFromAnOlderAgentDoesNotRemoveTheExpiry() throws IOException {
        activity.acknowledge(incident(0, "m0"), "ann", "", START, Duration.ofSeconds(60));
        String json = new String(activity.snapshot().encode(), StandardCharsets.UTF_8);
        ActivitySnapshot relayed =
                ActivitySnapshot.decode(json.replace("until", "ignored").getBytes(StandardCharsets.UTF_8), directory);
        assertThat(relayed.acknowledgements().get(0).until()).isNull();
        IncidentActivity peer = new IncidentActivity();

        peer.merge(relayed);
        peer.merge(activity.snapshot());
        activity.merge(relayed);

        assertThat(List.of(activity, peer))
                .allSatisfy(each ->
                        assertThat(each.covering(incident(0, "m0")).until()).isEqualTo(START.plusSeconds(60)));
    }

    @Test
    void aWithdrawalSurvivesAnOlderCopyButNotANewAcknowledgement() {
        Incident incident = incident(0, "m0");
        assertThat(activity.unacknowledge(incident, "bob", "", START)).isFalse();
        activity.acknowledge(incident, "ann", "", START);
        ActivitySnapshot older = activity.snapshot();

        assertThat(activity.unacknowledge(incident, "bob", "", START.minusSeconds(60)))
                .isTrue();
        ActivitySnapshot withdrawn = activity.snapshot();
        activity.merge(older);
        assertThat(activity.covering(incident)).isNull();
        assertThat(activity.eventsOf("kv-1"))
                .extracting(IncidentEvent::kind)
                .containsExactly("acknowledged", "unacknowledged");

        activity.acknowledge(incident, "eve", "", START.plusSeconds(1));
        activity.merge(withdrawn);
        assertThat(activity.covering(incident).author()).isEqualTo("eve");
    }

    @Test
    void keepsTheFirstAndTheLatestEvents() {
        IntStream.range(0, 500).forEach(second -> activity.add(sent("kv-1", second)));
        assertThat(activity.eventsOf("kv-1"))
                .hasSize(IncidentActivity.MAX_EVENTS_PER_INCIDENT)
                .startsWith(sent("kv-1", 0))
                .endsWith(sent("kv-1", 499));

        IntStream.range(500, 5600).forEach(second -> activity.add(sent("kv-" + second, second)));
        assertThat(activity.snapshot().events()).hasSize(IncidentActivity.MAX_EVENTS);
        assertThat(activity.eventsOf("kv-1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{",
                "{}",
                "{\"acknowledgements\":[{\"extent\":[],\"outages\":0,\"lapsed\":false}],\"events\":[]}",
                "{\"acknowledgements\":[null],\"events\":[]}",
                "{\"acknowledgements\":[],\"events\":[{\"at\":\"soon\"}]}"
            })
    void aDamagedFileIsMovedAsideAndReplaced(String content) throws IOException {
        Path file = store(content);
        activity.acknowledge(incident(0, "m0"), "ann", "disk", START);
        StoredActivity.sync(StateDirectories.of(directory), activity);
        IncidentActivity restored = new IncidentActivity();
        StoredActivity.sync(StateDirectories.of(directory), restored);

        assertThat(StateDirectories.of(directory).damagedFiles())
                .singleElement()
                .satisfies(copy -> assertThat(copy).isNotEqualTo(file).hasContent(content));
        assertThat(restored.snapshot()).isEqualTo(activity.snapshot());
    }

    @Test
    void aFileOfANewerReleaseIsLeftUnchanged() throws IOException {
        Path file = store("{\"format_version\":2}");
        activity.add(sent("kv-1", 0));

        assertThatThrownBy(() -> StoredActivity.sync(StateDirectories.of(directory), activity))
                .hasMessageContaining("format version 2");
        assertThat(file).hasContent("{\"format_version\":2}");
    }

    private Path store(String content) throws IOException {
        return Files.writeString(
                Files.createDirectory(directory.resolve("incidents")).resolve("activity.json"), content);
    }

    private static IncidentEvent sent(String incident, int second) {
        return new IncidentEvent(
                incident, START.plusSeconds(second), IncidentEvent.NOTIFIED, "slack", "Reminder (page)");
    }

    private static Incident incident(int second, String... down) {
        List<IncidentCondition> conditions = Stream.of(down)
                .map(member -> new IncidentCondition("member-down", member, Severity.PAGE, START, true, null))
                .toList();
        return new Incident(
                "kv",
                "kv-1",
                IncidentState.CHANGED,
                START.plusSeconds(second),
                START,
                null,
                Severity.PAGE,
                conditions,
                List.of());
    }
}
