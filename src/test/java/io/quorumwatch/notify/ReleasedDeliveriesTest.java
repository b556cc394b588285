package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedDeliveriesTest {

    @Test
    void anOpenOutageKeepsItsDeduplicationKey(@TempDir Path journal) throws IOException {
        Files.copy(
                Path.of("src/test/resources/released/cb43af44/journal/deliveries.jsonl"),
                journal.resolve(DeliveryFile.NAME));
        Files.createFile(journal.resolve(DeliveryFile.MARKER));
        DeliveryFile file = new DeliveryFile(journal);
        try {
            var content = file.open().orElseThrow();

            assertThat(content.incomplete()).isFalse();
            assertThat(content.alerts())
                    .filteredOn(StoredAlert::opened)
                    .extracting(each -> AlertText.dedupKey(each.alert()))
                    .contains("quorumwatch/kv/site=eu", "quorumwatch/kv/site=eu/outage");
        } finally {
            file.close();
        }
    }
}
