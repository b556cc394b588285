package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntervalWarningsTest {

    @Test
    void saysWhenMostOutagesPage() throws InvalidConfigException {
        assertThat(warnings("poll-every: 1m"))
                .containsExactly("kv0.poll-every: with a scrape interval of 1m, most outages page after up to 2m18s,"
                        + " which is 2m longer than with the default of 1s; slow disks and splits can take longer");
    }

    @Test
    void warnsOfTheRebootOfAPrimary() throws InvalidConfigException {
        assertThat(warningsFor("patroni", "poll-every: 30s"))
                .singleElement()
                .asString()
                .endsWith("a clean reboot of the primary's host can page");
    }

    @Test
    void addsALongerWaitForOutages() throws InvalidConfigException {
        assertThat(warnings("scrape_interval: 30s, thresholds: {cluster-not-ready: 5m}"))
                .singleElement()
                .asString()
                .contains("after up to 6m,");
    }

    @Test
    void warnsOnceForClustersWithTheSameCostAndNeverUpToFifteenSeconds() throws InvalidConfigException {
        assertThat(warnings("poll-every: 15s", "poll-every: 16s", "poll-every: 16s"))
                .singleElement()
                .asString()
                .startsWith("kv1.poll-every")
                .endsWith("this applies to 2 clusters");
    }

    private static List<String> warnings(String... settings) throws InvalidConfigException {
        return warningsFor("etcd", settings);
    }

    private static List<String> warningsFor(String profile, String... settings) throws InvalidConfigException {
        StringBuilder yaml = new StringBuilder("clusters:\n");
        for (int i = 0; i < settings.length; i++) {
            yaml.append(
                    "  - {name: kv%d, profile: %s, members: ['m%d:2379'], %s}\n".formatted(i, profile, i, settings[i]));
        }
        return ConfigWarning.of(
                        ConfigLoader.parse(yaml.toString(), Path.of("test.yaml"), TestClusters.VOCABULARY),
                        Instant.EPOCH)
                .stream()
                .map(each -> each.key() + ": " + each.text())
                .toList();
    }
}
