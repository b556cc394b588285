package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerUrlsTest {

    private static final URI LISTER = URI.create("https://a.test:4646/v1/agent/self");

    @ParameterizedTest
    @CsvSource({
        "b.test:4647, https://b.test:4646",
        "10.0.0.2, https://10.0.0.2:4646",
        "[fd00::2]:4647, https://[fd00::2]:4646",
        "http://b.test:8008/status, http://b.test:8008/status",
        "user@b.test:1,",
        "b.test/path,"
    })
    void anAddressGetsTheSchemeAndPortOfTheListerUnlessItIsAUrl(String address, String url) {
        assertThat(PeerUrls.of(Map.of("b", List.of(address)), LISTER).get("b"))
                .isEqualTo(Stream.ofNullable(url).toList());
    }

    @Test
    void membersOnOneHostCannotShareThePort() {
        Map<String, List<String>> addresses =
                Map.of("a", List.of("one:1"), "b", List.of("one:2"), "c", List.of("two:1", "two:1"));

        assertThat(PeerUrls.of(addresses, LISTER))
                .isEqualTo(Map.of("a", List.of(), "b", List.of(), "c", List.of("https://two:4646")));
    }
}
