package io.quorumwatch.replay;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.Look;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Writes {@code pages.jsonl.gz}, which {@link RecordedPages} reads, look by look. Blocks; used by one thread at a time. */
final class PagesWriter implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    private static final Pattern STATUS = Pattern.compile("status ([1-5]\\d\\d)");

    private static final JsonFactory JSON = new JsonFactoryBuilder()
            // What stands for odd bytes is no character that UTF-8 has.
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .rootValueSeparator((String) null)
            .build();

    private final JsonGenerator json;

    /** @param file where the compressed file goes; closed with this */
    PagesWriter(OutputStream file) throws IOException {
        json = JSON.createGenerator(new GZIPOutputStream(file, BUFFER_BYTES, true), JsonEncoding.UTF8);
    }

    /** Writes a look, which must have failed or carry its page. */
    void write(Look look) throws IOException {
        long askedAt = look.askedAt().toEpochMilli();
        json.writeStartObject();
        json.writeNumberField("at", askedAt);
        json.writeNumberField("took", Math.max(0, look.answeredAt().toEpochMilli() - askedAt));
        json.writeStringField("member", look.member().name());
        ByteBuffer page = look.body();
        if (page == null) {
            json.writeStringField(
                    "error", Objects.requireNonNull(look.failure()).word());
            // The status and the TLS error decide the diagnosis. The server's own text is not recorded.
            Matcher status = STATUS.matcher(String.valueOf(look.error()));
            if (look.failure() == ScrapeFailure.BAD_STATUS && status.find()) {
                json.writeNumberField("error_status", Integer.parseInt(status.group(1)));
            } else if (look.failure() == ScrapeFailure.TLS && look.error() != null) {
                json.writeStringField("tls_error", look.error());
            }
        } else {
            json.writeNumberField("status", 200);
            json.writeStringField(
                    "body", Urls.scrubResponse(PageText.of(page), look.member().metrics()));
        }
        if (look.extra()) {
            json.writeBooleanField("extra", true);
        }
        ResponsesJson.write(json, look.responses(), look.member().metrics());
        ProbeJson.writeChecks(json, look.checks());
        ProbeJson.write(json, look.probe(), look.member().metrics());
        json.writeEndObject();
        json.writeRaw('\n');
    }

    /** From now on all that was written can be read, whatever becomes of this process. */
    void flush() throws IOException {
        json.flush();
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}
