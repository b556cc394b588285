package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.disk.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedDeliveriesTest {

    @ParameterizedTest
    @CsvSource({
        "cb43af44, outage",
        "e58e805a, outage",
        "5764e7b9, outage",
        "39af69a8, outage",
        "343d1c9e, outage",
        "13a7a97d, outage/1798966560",
        "2df84bb3, outage/1799035070",
        "a258d5fa, outage/1799089230",
        "8400ddb1, outage/1799154530",
        "032a11ca, outage/1799421800",
        "c18abb5f, outage/1799534140"
    })
    void anOpenOutageKeepsItsDeduplicationKey(String release, String suffix, @TempDir Path journal) throws IOException {
        Files.copy(
                Path.of("src/test/resources/released", release, "journal/deliveries.jsonl"),
                journal.resolve(DeliveryFile.NAME));
        Files.createFile(journal.resolve(DeliveryFile.MARKER));
        DeliveryFile file = new DeliveryFile(StateDirectories.of(journal));
        var content = file.open().orElseThrow();

        assertThat(content.incomplete()).isFalse();
        assertThat(content.alerts())
                .filteredOn(StoredAlert::opened)
                .extracting(each -> AlertText.dedupKey(each.alert()))
                .contains("quorumwatch/kv/site=eu", "quorumwatch/kv/site=eu/" + suffix);
    }

    @Test
    void anOpenAlertKeepsItsLabels(@TempDir Path journal) throws IOException {
        Files.copy(
                Path.of("src/test/resources/released/39af69a8/journal/deliveries.jsonl"),
                journal.resolve(DeliveryFile.NAME));
        Files.createFile(journal.resolve(DeliveryFile.MARKER));
        DeliveryFile file = new DeliveryFile(StateDirectories.of(journal));

        assertThat(file.open().orElseThrow().alerts())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(AlertText.labels(each.alert())).doesNotContainKey("alert_episode"));
    }
}
