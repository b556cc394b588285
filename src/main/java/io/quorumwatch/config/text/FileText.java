package io.quorumwatch.config.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes the files that users write: UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it.
 *
 * @hidden
 */
public final class FileText {

    private FileText() {}

    /** Returns the text without its byte order mark. Throws for any other encoding. */
    public static String decode(byte[] content) throws IOException {
        StringWriter text = new StringWriter(content.length);
        new UnicodeReader(new ByteArrayInputStream(content)).transferTo(text);
        return text.toString();
    }
}
