package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupReaderTest {

    private static ClusterOptions.Backup parse(String settings) throws InvalidConfigException {
        String text = "clusters: [{name: kv, profile: etcd, members: 'a:1', " + settings + "}]";
        return ConfigLoader.parse(text, Path.of("test.yaml"), new TestVocabulary())
                .clusters()
                .get(0)
                .options()
                .backup();
    }

    @ParameterizedTest
    @CsvSource({"500B, 500", "20 kB, 20000", "1.5MB, 1500000", "2GiB, 2147483648", "1Mi, 1048576", "3m, 3000000"})
    void readsSizes(String size, long bytes) throws InvalidConfigException {
        assertThat(parse("backup: {max-age: 1h, files: b/*/a.db, min-size: " + size + "}")
                        .minBytes())
                .isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup: {max-age: 1h, files: a, min-size: 5}       | with its unit
            backup: {max-age: 1h, files: a, min-size: 0B}      | at least one byte
            backup: {max-age: 1h, files: a, min-size: 1.000kB} | a size
            backup: {max-age: 1h, min-size: 5MB}               | files beside it
            backup: {max-age: 1h, severity: info}              | critical, page, warning
            thresholds: {backup-overdue: {page: 1h}}           | max-age or severity
            """)
    void namesMistakes(String settings, String message) {
        assertThatThrownBy(() -> parse(settings)).hasMessageContaining(message);
    }
}
