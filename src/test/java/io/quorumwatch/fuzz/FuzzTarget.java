package io.quorumwatch.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.Gunzip;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.ExpositionParser;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.health.HealthParser;
import io.quorumwatch.source.logs.line.LineParser;
import io.quorumwatch.source.logs.line.LogLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPOutputStream;

/** Our parsers, each with seed inputs and a property that holds for any bytes. No parser may throw unexpectedly. */
enum FuzzTarget {

    /** Chunk boundaries and the series cache do not change the result. */
    EXPOSITION {
        @Override
        List<byte[]> seeds() {
            return utf8(
                    "# HELP a Help\n# TYPE a counter\na_total{p=\"x\\\"\\n\",q=\"é\"} 17 1795240000\nb NaN\n",
                    "{\"my.name\",\"a b\"=\"x\"} +Inf\r\na_bucket{le=\"0.1\"} 6.4e+07 # {id=\"x\"} 0.6 17.4\n# EOF\n");
        }

        @Override
        void check(byte[] input) {
            assertIndependentOfChunks(ExpositionParser.forEverything(ExpositionLimits.DEFAULT, null), input);
            assertIndependentOfChunks(new ExpositionParser(Set.of("a", "my.name"), ExpositionLimits.DEFAULT), input);
        }
    },

    /**
     * Chunk boundaries do not change the result for valid JSON. They can for invalid JSON: Jackson's non-blocking parser
     * accepts a trailing comma at a boundary.
     */
    HEALTH_JSON {
        @Override
        List<byte[]> seeds() {
            return utf8("""
                    {"status":"ready","components":{"tree":{"status":"affected",
                    "details":{"next":12,"done":true,"error":"x","list":[1.5e3,null],"more":{"block":"0x1f"}}}}}""");
        }

        @Override
        void check(byte[] input) {
            if (isJson(input)) {
                assertIndependentOfChunks(new HealthParser(), input);
            } else {
                assertThatCode(() -> parse(new HealthParser(), input, SMALL_CHUNK))
                        .doesNotThrowAnyException();
            }
        }
    },

    /** Every line has a text, and no part is longer than the line. */
    LOG_LINE {
        @Override
        List<byte[]> seeds() {
            return utf8(
                    "2026-01-01T00:00:00.123456Z \033[32m INFO\033[0m round{id=3}: a::b: finalized peer=\"a b\" n=2",
                    "{\"timestamp\":\"2026-01-01T00:00:00Z\",\"level\":\"WARN\",\"fields\":{\"message\":\"x\",\"peer\":1}}",
                    "2026-01-01T00:00:00.1+01:00 stdout F time=2026-01-01T00:00:00Z level=INFO msg=x peer=a",
                    "{\"log\":\"INFO a: b\\n\",\"stream\":\"stderr\",\"time\":\"2026-01-01T00:00:00Z\"}",
                    "Jan  1 00:00:00 host unit[12]: ERROR a: b peer=c");
        }

        @Override
        void check(byte[] input) {
            String raw = new String(input, UTF_8);
            LogLine line = LineParser.parse(raw);
            assertThat(List.of(
                            line.text(),
                            line.target(),
                            Optional.ofNullable(line.field("peer")).orElse("")))
                    .allMatch(part -> part.length() <= raw.length());
            assertThat(line.at()).isEqualTo(LineParser.parse(raw).at());
        }
    },

    /** What the JDK compresses is restored, and chunk boundaries do not change the result for arbitrary bytes. */
    GZIP {
        @Override
        List<byte[]> seeds() {
            return List.of(HexFormat.of().parseHex("1f8b08000000000000032b2d5030e402007290ea8205000000"));
        }

        @Override
        void check(byte[] input) throws IOException {
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
                gzip.write(input);
            }
            assertThat(gunzip(compressed.toByteArray(), SMALL_CHUNK)).isEqualTo(input);
            assertThat(gunzip(input, SMALL_CHUNK)).isEqualTo(gunzip(input, input.length));
        }
    },

    /** A configuration either loads or gets an error that names the file. */
    CONFIGURATION {
        @Override
        List<byte[]> seeds() {
            return utf8("""
                    agent: {id: a, journal-directory: none}
                    http: {listen: "[::1]:9745"}
                    notify: {webhooks: [{url: "https://localhost/hook?a=b"}]}
                    maintenance: [{clusters: [c], until: 2027-01-15T23:00:00Z, reason: disk}]
                    clusters:
                      - name: c
                        profile: zipnet
                        poll-every: &period 1s500ms
                        parameters: {round-period: *period, expected-clients: 12}
                        thresholds: {raft-lag-entries: 10}
                        discover: {dns: {name: _m._tcp.localhost, type: SRV}}
                        members: [{name: m, role: committee, metrics: "http://127.0.0.1:9100", logs: {journal: {unit: u}}}]
                    """, """
                    x-defaults: &defaults {profile: etcd, scrape_interval: 1.5s, labels: {team: a}}
                    agent: {journal-directory: "~/${FUZZ_UNSET:-state}/$${A}"}
                    http: {listen: ":9745", external-url: "https://localhost/q/"}
                    fleet: {name: a, listen: "127.0.0.1:5701", peers: ["127.0.0.1:5701"], event-bus: {listen: "127.0.0.1:5801"}}
                    notify:
                      alertmanagers: ["http://u:p@am_1:9093", {url: "localhost:9093", http_config: {bearer_token: t}}]
                      slack: [{url: "https://localhost/s", min-severity: page, proxy-url: "socks5://u:p@localhost:1"}]
                      pagerduty: [{routing-key: 0123456789abcdef0123456789abcdef, headers: {A: b}}]
                    maintenance: [{from: 2027-01-22 22:00 +0100, for: 1w, outage: yes}]
                    clusters: [{<<: *defaults, name: c, agents: a, members: ["db_1:2379", "[::1]:2379/x"]}]
                    """);
        }

        @Override
        void check(byte[] input) {
            try {
                assertThat(ConfigLoader.parse(new String(input, UTF_8), Path.of("fuzz.yaml"), VOCABULARY)
                                .clusters())
                        .allMatch(cluster -> !cluster.name().isBlank());
            } catch (InvalidConfigException e) {
                assertThat(e).hasMessageContaining("fuzz.yaml");
            }
        }
    };

    private static final int SMALL_CHUNK = 3;
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final ConfigVocabulary VOCABULARY =
            new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());

    abstract List<byte[]> seeds();

    abstract void check(byte[] input) throws IOException;

    private static List<byte[]> utf8(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    private static boolean isJson(byte[] input) {
        try {
            return JSON.readTree(input).isObject();
        } catch (IOException e) {
            return false;
        }
    }

    private static void assertIndependentOfChunks(PageParser parser, byte[] input) {
        PageResult whole = parse(parser, input, input.length);
        PageResult chunked = parse(parser, input, SMALL_CHUNK);
        assertThat(chunked.failure()).isEqualTo(whole.failure());
        assertThat(chunked.page().samples()).isEqualTo(whole.page().samples());
    }

    private static PageResult parse(PageParser parser, byte[] input, int chunk) {
        parser.reset();
        for (int from = 0; from < input.length; from += chunk) {
            var unused = parser.accept(input, from, Math.min(input.length, from + chunk));
        }
        return parser.finish();
    }

    /** Returns null for a malformed or incomplete stream. */
    private static byte[] gunzip(byte[] input, int chunk) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (Gunzip gunzip = new Gunzip()) {
            for (int at = 0; at < input.length; at += chunk) {
                var unused = gunzip.accept(input, at, Math.min(input.length, at + chunk), (bytes, from, to) -> {
                    output.write(bytes, from, to - from);
                    return true;
                });
            }
            return gunzip.complete() ? output.toByteArray() : null;
        } catch (DataFormatException e) {
            return null;
        }
    }
}
