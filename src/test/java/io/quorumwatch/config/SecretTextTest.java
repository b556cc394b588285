package io.quorumwatch.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\r\n", "\t\n\n", "\u00a0", "\u200b\n", "\ufeff"})
    void ignoresInvisibleCharactersAroundASecretButNotInsideIt(String padding) throws Exception {
        String file = padding + "s3\u00a0cr 3t" + padding;

        assertThat(SecretText.of(file.getBytes(UTF_8))).isEqualTo("s3\u00a0cr 3t");
    }
}
