package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.server.WebConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that are valid YAML and cannot do what was meant. What an earlier version accepted only gets a warning. */
class SilentMistakesTest {

    private static final String CLUSTER = "clusters:\n- name: kv\n  profile: etcd\n  members: [127.0.0.1:1]\n";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            $SECRET    | $
            "SECRET"   | a quote
            'SECRET'   | a quote
            \u201cSECRET\u201d | a quote
            KEY=SECRET | =
            MY SECRET  | a space
            """)
    void aRoutingKeyWithAStrayCharacterWarnsInEveryForm(String key, String character) throws IOException {
        Files.writeString(directory.resolve("key"), key + "\n");
        String inline = "'" + key.replace("'", "''") + "'";

        for (String setting :
                new String[] {"routing-key: " + inline, "routing_key: " + inline, "routing-key-file: key"}) {
            Ended checked = check(CLUSTER + "notify:\n  pagerduty:\n  - " + setting);

            assertThat(checked.code()).isZero();
            assertThat(checked.out())
                    .contains("line 7: the key contains " + character + ",")
                    .doesNotContain("SECRET");
        }
        Ended plain = check(CLUSTER + "notify:\n  pagerduty: " + inline);
        assertThat(plain.err()).contains(":6: notify.pagerduty").doesNotContain("SECRET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SECRET", "<SECRET>", "/etc/quorumwatch/SECRET.key", "SECRET-789abcdef0123456789abcdef"})
    void aKeyOfAnotherFormWarnsUnlessItIsForAnotherService(String key) throws IOException {
        Files.writeString(directory.resolve("key"), key + "\n");
        Files.writeString(directory.resolve("url"), "https://pager.test/\n");

        for (String setting : new String[] {"routing-key: '" + key + "'", "routing-key-file: key"}) {
            String yaml = CLUSTER + "notify:\n  pagerduty:\n  - " + setting;
            Ended checked = check(yaml);

            assertThat(checked.code()).isZero();
            assertThat(checked.out())
                    .containsOnlyOnce("line 7: the key is not 32 letters or digits")
                    .doesNotContain("SECRET");
            assertThat(check(yaml + "\n    url: https://pager.test/").out())
                    .contains("is valid")
                    .doesNotContain("line ");
            assertThat(check(yaml + "\n    url-file: url").out())
                    .contains("is valid")
                    .doesNotContain("line ");
        }
        assertThat(check(CLUSTER + "notify:\n  pagerduty: '" + key + "'").err())
                .contains("an integration key of 32 characters")
                .doesNotContain("SECRET");
    }

    @Test
    void aPagerForOnlyCriticalAlertsIsShownAndWarns() throws IOException {
        Ended checked = check(CLUSTER + "notify: {slack: 'https://chat.test/SECRET', pagerduty: {routing-key: "
                + "a".repeat(32) + ", min-severity: critical}}");

        assertThat(checked.code()).isZero();
        assertThat(checked.outLines())
                .anyMatch(line -> line.matches("  notify +slack .*, min-severity info"))
                .anyMatch(line -> line.matches("  notify +pagerduty .*, min-severity critical"));
        assertThat(checked.out())
                .containsOnlyOnce("because of min-severity, outages of kv reach no pager, only slack https://chat.test")
                .doesNotContain("SECRET");
    }

    @Test
    void aPaddedKeyAndAnExplicitlyEmptyListDoNotWarn() throws IOException {
        Files.writeString(directory.resolve("key"), " R123456789abcdef0123456789abcdef \r\n");

        assertThat(check(CLUSTER + "notify: {slack: [], pagerduty: {routing-key-file: key}}")
                        .out())
                .contains("is valid")
                .doesNotContain("line ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slack", "pagerduty", "webhooks", "alertmanagers", "email", "heartbeat"})
    void anEmptyReceiverWarns(String key) throws IOException {
        Ended checked = check(CLUSTER + "notify:\n  " + key + ":\n");

        assertThat(checked.code()).isZero();
        assertThat(checked.out()).containsOnlyOnce("warning: notify." + key + ": line 6: empty value");
    }

    @Test
    void anEmptyTlsIsNamedAsEmpty() throws IOException {
        assertThat(check(CLUSTER + "  tls:\n").err()).contains(":5: clusters[0].tls: empty value");

        Ended https = check(CLUSTER.replace("127.0.0.1:1", "'https://127.0.0.1:1'") + "  tls:\n");
        assertThat(https.code()).isZero();
        assertThat(https.out()).containsOnlyOnce("warning: clusters[0].tls: line 5: empty value");
    }

    @Test
    void anInvalidEncodingHasItsLine() throws IOException {
        Path file = Files.writeString(
                directory.resolve("latin.yaml"), CLUSTER + "# caf\u00e9\n", StandardCharsets.ISO_8859_1);

        assertThat(CliHarness.ofProgram()
                        .run("check", "--config", file.toString())
                        .err())
                .contains("latin.yaml:5: invalid encoding");
    }

    @Test
    void aQuotedUrlInAFileIsNamedAsQuoted() throws IOException {
        Files.writeString(directory.resolve("url"), "\"https://example.org/SECRET\"\n");

        assertThat(check(CLUSTER + "notify: {slack: {url-file: url}}").err())
                .contains(":5: notify.slack.url-file: quotes around the URL")
                .doesNotContain("SECRET");
    }

    @Test
    void aRulesThresholdIsSuggestedAndPrintedAsTheFileNeedsIt() throws IOException {
        assertThat(check(CLUSTER + "  thresholds: {database-quota-low: 0.8}").err())
                .contains("did you mean \"{above: 0.8}\"?");
        assertThat(check(CLUSTER + "  thresholds: {bond-missing: 20}").err()).contains("did you mean \"20s\"?");

        assertThat(check(CLUSTER + "  thresholds: {database-quota-low: {above: 0.8},"
                                + " fsync-slow: {above: 0.25, warning: 1m, clear-after: 5s}, failed-scrapes: 8}")
                        .outLines())
                .contains(
                        "  threshold database-quota-low: {above: 0.8}",
                        "  threshold fsync-slow: {above: 0.25, warning: 1m, clear-after: 5s}",
                        "  threshold failed-scrapes: 8");
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, true", "::, true", "10.0.0.1, true", "127.0.0.1, false", "::1, false", "localhost, false"})
    void aPortBeyondLoopbackWarnsWithoutALogin(String host, boolean warns) {
        HttpSettings http = HttpSettings.DISABLED.withListen(host, 9745);

        assertThat(OpenPortWarning.of(http, WebConfig.OPEN).isPresent()).isEqualTo(warns);
        assertThat(OpenPortWarning.of(http, new WebConfig(null, Map.of("ops", "hash"))))
                .isEmpty();
    }

    private Ended check(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("quorumwatch.yaml"), yaml);
        return CliHarness.ofProgram().run("check", "--config", file.toString());
    }
}
