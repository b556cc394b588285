package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.notify.DeliveryStore.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryFileTest {

    @TempDir
    private Path directory;

    private static StoredAlert alert(String cluster, long delivered) {
        Receiver receiver = ReceiverFactory.create(
                "key", ReceiverConfig.of(Kind.PAGERDUTY, "http://pd.test/", new Secret.Inline("s3cret")));
        Alert alert = new AlertRules(
                        receiver,
                        Trouble.paging(cluster),
                        Trouble.context(cluster)
                                .withLabels(Map.of("team", "storage"))
                                .withShared(new AlertLabels(Map.of("site", "eu"), null, Map.of("page", "P1"))),
                        false,
                        null)
                .next(Channel.ON_CALL, null);
        return new StoredAlert(
                receiver.key(), receiver.source(), "on-call", alert, delivered, true, "0123", false, Trouble.START);
    }

    private static void put(DeliveryFile file, StoredAlert alert) throws IOException {
        file.write(Map.of(alert.key(), Optional.of(alert)));
    }

    private DeliveryFile opened() throws IOException {
        DeliveryFile file = new DeliveryFile(StateDirectories.of(directory));
        var unused = file.open();
        return file;
    }

    private Content reopen() throws IOException {
        return new DeliveryFile(StateDirectories.of(directory)).open().orElseThrow();
    }

    private Path path() {
        return directory.resolve(DeliveryFile.NAME);
    }

    @Test
    void restoresTheLatestStateAndContainsNoSecret() throws IOException {
        DeliveryFile file = opened();
        put(file, alert("kv", 0));
        put(file, alert("lab", 0));
        put(file, alert("kv", 1));
        file.write(Map.of(alert("lab", 0).key(), Optional.empty()));

        assertThat(reopen()).isEqualTo(new Content(List.of(alert("kv", 1)), false));
        assertThat(path()).content().doesNotContain("s3cret");
    }

    @Test
    void readsVersionOne() throws IOException {
        Files.copy(Path.of("src/test/resources/journal/deliveries-1.jsonl"), path());

        assertThat(reopen().alerts())
                .extracting(each -> AlertText.dedupKey(each.alert()) + " "
                        + each.alert().severity().word() + " " + each.delivered())
                .containsExactly("quorumwatch/kv page 1");
    }

    @Test
    void theAlertsOfTheReleaseReturnToTheirReceiversInAnyOrder() throws IOException {
        Files.copy(Path.of("src/test/resources/released/8b6ed980/deliveries.jsonl"), path());
        String server = "http://127.0.0.1:22000/";
        List<ReceiverConfig> configs = List.of(
                ReceiverConfig.of(Kind.PAGERDUTY, server + "v2/enqueue", new Secret.Inline("b".repeat(32))),
                ReceiverConfig.of(Kind.PAGERDUTY, server + "v2/enqueue", new Secret.Inline("a".repeat(32))),
                ReceiverConfig.of(Kind.WEBHOOK, server + "hook", null),
                ReceiverConfig.of(Kind.SLACK, server + "slack", null));

        assertThat(ReceiverNames.assign(
                        reopen().alerts(),
                        ReceiverNames.of(ReceiverConfig.settings(configs, null)).keySet()))
                .hasSize(4)
                .allSatisfy((receiver, alerts) -> assertThat(alerts)
                        .extracting(each -> each.source() + " " + each.alert().cluster() + " " + each.opened())
                        .containsExactly(receiver.source() + " kv true"));
    }

    @Test
    void isRewrittenWhenMostLinesAreOutdated() throws IOException {
        DeliveryFile file = opened();
        put(file, alert("kv", 1));
        Map<List<String>, Optional<StoredAlert>> removals = new HashMap<>();
        IntStream.range(0, 1100).forEach(i -> removals.put(List.of("gone-" + i), Optional.empty()));
        file.write(removals);
        put(file, alert("lab", 1));

        assertThat(Files.readAllLines(path())).hasSize(3);
        assertThat(reopen().alerts()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"'{\"receiver\":', false", "'{}\n{}', true", "'null\n{\"removed\":[]}', true"})
    void onlyDamageBeforeTheLastLineMakesItIncomplete(String tail, boolean incomplete) throws IOException {
        DeliveryFile file = opened();
        put(file, alert("kv", 1));
        Files.writeString(path(), tail, StandardOpenOption.APPEND);

        assertThat(reopen()).isEqualTo(new Content(List.of(alert("kv", 1)), incomplete));
    }

    @Test
    void noticesAnEmptiedFile() throws IOException {
        put(opened(), alert("kv", 1));
        Files.writeString(path(), "");

        assertThat(reopen()).isEqualTo(new Content(List.of(), false));
    }

    @Test
    void aFailedWriteMarksItIncompleteUntilOneSucceeds() throws IOException {
        DeliveryFile first = opened();
        put(first, alert("kv", 1));
        Path obstacle = Files.createDirectory(directory.resolve(DeliveryFile.NAME + ".new"));
        DeliveryFile file = opened();

        assertThatIOException().isThrownBy(() -> put(file, alert("lab", 1)));
        assertThat(directory.resolve(DeliveryFile.MARKER)).doesNotExist();

        Files.delete(obstacle);
        file.write(Map.of());
        assertThat(reopen()).isEqualTo(new Content(List.of(alert("kv", 1), alert("lab", 1)), false));
        Files.delete(directory.resolve(DeliveryFile.MARKER));
        assertThat(reopen().incomplete()).isTrue();
    }

    @Test
    void aNewerFormatIsLeftUnchanged() throws IOException {
        Files.writeString(path(), "{\"format_version\":2}\n");
        DeliveryFile file = new DeliveryFile(StateDirectories.of(directory));

        assertThatIOException().isThrownBy(file::open).withMessageContaining("format version 2");
        assertThatIOException().isThrownBy(() -> put(file, alert("kv", 1)));
        assertThat(path()).hasContent("{\"format_version\":2}");
    }

    @Test
    void aLateTakeoverKeepsTheOtherAgentsAlerts() throws IOException {
        try (StateDirectory second = new StateDirectory(directory)) {
            DeliveryFile late = new DeliveryFile(second);
            try (StateDirectory first = new StateDirectory(directory)) {
                put(new DeliveryFile(first), alert("kv", 1));
                assertThatIOException().isThrownBy(late::open);
            }

            put(late, alert("lab", 1));

            assertThat(late.takeReadLate()).containsExactly(alert("kv", 1));
        }
        assertThat(reopen().alerts()).containsExactlyInAnyOrder(alert("kv", 1), alert("lab", 1));
    }
}
