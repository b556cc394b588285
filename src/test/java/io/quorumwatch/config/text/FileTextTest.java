package io.quorumwatch.config.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void followsTheByteOrderMarkAndRemovesIt(String charset) throws IOException {
        assertThat(FileText.decode("\uFEFFname: café\r\n".getBytes(charset))).isEqualTo("name: café\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ab", "é", "name: café"})
    void readsUtf8WithoutAMark(String text) throws IOException {
        assertThat(FileText.decode(text.getBytes(UTF_8))).isEqualTo(text);
    }

    @Test
    void refusesAnotherEncoding() {
        assertThatThrownBy(() -> FileText.decode("café au lait".getBytes(ISO_8859_1)))
                .isInstanceOf(CharacterCodingException.class);
    }
}
