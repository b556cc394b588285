package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.reader.Look;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;

/** Writes {@code pages.jsonl.gz}, which {@link RecordedPages} reads, look by look. Blocks; used by one thread at a time. */
final class PagesWriter implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final OutputStream out;

    /** @param file where the compressed file goes; closed with this */
    PagesWriter(OutputStream file) throws IOException {
        out = new GZIPOutputStream(file, BUFFER_BYTES, true);
    }

    /** Writes a look, which must have failed or carry its page. */
    void write(Look look) throws IOException {
        long askedAt = look.askedAt().toEpochMilli();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("at", askedAt);
        json.put("took", Math.max(0, look.answeredAt().toEpochMilli() - askedAt));
        json.put("member", look.member().name());
        ByteBuffer page = look.body();
        if (page == null) {
            writeFailure(json, look);
        } else {
            json.put("status", 200);
            json.put("body", Urls.scrubResponse(PageText.of(page), look.member().metrics()));
        }
        if (look.date() != null) {
            json.put("date", look.date().toEpochMilli());
        }
        if (look.extra()) {
            json.put("extra", true);
        }
        ResponsesJson.write(json, look.responses(), look.member().metrics());
        ProbeJson.writeChecks(json, look.checks(), look.member().metrics());
        ProbeJson.write(json, look.probe(), look.member().metrics());
        out.write(ResponsesJson.ASCII.writeValueAsBytes(json));
        out.write('\n');
    }

    private static void writeFailure(ObjectNode json, Look look) {
        RequestFailure cause = Objects.requireNonNull(look.cause());
        json.put("error", cause.reason().word());
        CauseJson.write(json, cause, look.member().metrics());
        if (look.explanation() != null) {
            json.put("explanation", look.explanation());
        }
    }

    /** From now on all that was written can be read, whatever becomes of this process. */
    void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
