package io.quorumwatch.source.scrape.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.source.json.JsonPageParser;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reduces a JSON object, as it arrives, to its texts and the matching items of some lists. It holds only those and the current item. */
public final class JsonListFilter extends JsonPageParser {

    private static final JsonFactory JSON = new JsonFactory();
    private static final int ITEM_DEPTH = 3;

    private final JsonRequest.Keep keep;
    private @Nullable Output result;
    private @Nullable Output item;
    private boolean matches;

    private record Output(StringWriter text, JsonGenerator json) {

        static Output create() throws IOException {
            StringWriter text = new StringWriter();
            return new Output(text, JSON.createGenerator(text));
        }

        int length() {
            return text.getBuffer().length() + json.getOutputBuffered();
        }
    }

    public JsonListFilter(JsonRequest.Keep keep) {
        super(JsonRequest.MAX_BODY_BYTES, 0);
        this.keep = keep;
    }

    @Override
    protected void read(JsonToken token, JsonParser from) throws IOException {
        if (depth() == 1 && token.isStructStart()) {
            result = Output.create();
            result.json().writeStartObject();
        } else if (result != null && depth() == 1 && token.isStructEnd()) {
            // This also ends the object.
            result.json().close();
        } else if (result != null && field(1) != null && keep.lists().contains(field(1))) {
            readList(token, from, result);
        } else if (result != null && depth() == 1 && token == JsonToken.VALUE_STRING && field(1) != null) {
            result.json().writeStringField(field(1), from.getText());
            checkSize(result);
        }
    }

    private void readList(JsonToken token, JsonParser from, Output list) throws IOException {
        if (depth() < ITEM_DEPTH && token == JsonToken.START_ARRAY) {
            list.json().writeArrayFieldStart(field(1));
        } else if (depth() < ITEM_DEPTH && token == JsonToken.END_ARRAY) {
            list.json().writeEndArray();
        } else if (depth() >= ITEM_DEPTH && list.json().getOutputContext().inArray()) {
            readItem(token, from, list);
        }
        checkSize(list);
    }

    private void checkSize(Output list) {
        if (list.length() + (item == null ? 0 : item.length()) > JsonRequest.MAX_BODY_BYTES) {
            exceed(
                    ScrapeFailure.TOO_LARGE,
                    "the kept items exceed the limit of " + LimitText.bytes(JsonRequest.MAX_BODY_BYTES));
        }
    }

    private void readItem(JsonToken token, JsonParser from, Output list) throws IOException {
        if (item == null) {
            item = Output.create();
            matches = false;
        }
        if (!token.isStructEnd() && item.json().getOutputContext().inObject()) {
            item.json().writeFieldName(from.currentName());
        }
        item.json().copyCurrentEvent(from);
        matches |= depth() == ITEM_DEPTH
                && token == JsonToken.VALUE_STRING
                && from.getText().contains(keep.containing());
        if (depth() == ITEM_DEPTH && token.isStructEnd()) {
            item.json().close();
            if (matches) {
                list.json().writeRawValue(item.text().toString());
            }
            item = null;
        }
    }

    @Override
    protected boolean isMeant() {
        return true;
    }

    @Override
    public void reset() {
        super.reset();
        item = null;
    }

    /** Returns and forgets the reduced body. It is complete only after a {@link #finish} without a failure. */
    public ByteBuffer take() {
        String text = result == null ? "" : result.text().toString();
        result = null;
        return StandardCharsets.UTF_8.encode(text);
    }
}
