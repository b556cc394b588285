package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlsTest {

    @ParameterizedTest
    @CsvSource({
        "http://[::1]:2379/metrics, http://[::1]:2379/metrics",
        "http://a/v1/sys/metrics?format=prometheus, http://a/v1/sys/metrics?format=prometheus",
        "https://u:p@a/v2/key/?k=v#f, https://a/v2/REDACTED/?REDACTED#REDACTED",
        "http://a/key/metrics, http://a/REDACTED/metrics",
        "http://a?key, http://a?REDACTED",
        "/login?next=key, /REDACTED?REDACTED",
        "http://user:pass/word@a/, REDACTED"
    })
    void keepsOnlyTheServerAndWellKnownParts(String url, String expected) {
        assertThat(Urls.redact(url)).isEqualTo(expected);
        assertThat(Urls.redact(expected)).isEqualTo(expected);
    }

    @Test
    void scrubsSecretsThatAServerEchoes() {
        URI url = URI.create("https://a/v2/abc?chain=1&key=top%2Fsecret");

        assertThat(Urls.scrub("POST /v2/abc?chain=1&key=top%2Fsecret: 1 bad key top/secret (see https://b/abc).", url))
                .isEqualTo("POST /v2/REDACTED?REDACTED: 1 bad key REDACTED (see https://b/REDACTED).");
    }

    @Test
    void scrubsATruncatedSecret() {
        assertThat(Urls.scrub("bad key 01234567…", URI.create("https://a/0123456789")))
                .isEqualTo("bad key REDACTED…");
    }

    @Test
    void keepsDataThatEqualsAPathSegment() {
        URI url = URI.create("http://proxy/server/metrics");
        String escapes = "[\"" + "\\n".repeat(100_000) + "\"]";

        assertThat(Urls.scrubResponse("server_up 1\n", url)).isEqualTo("server_up 1\n");
        assertThat(Urls.scrubResponse("{\"server\":\"bad key server\"}", url))
                .isEqualTo("{\"server\":\"bad key REDACTED\"}");
        assertThat(Urls.scrubResponse(escapes, url)).isEqualTo(escapes);
    }
}
