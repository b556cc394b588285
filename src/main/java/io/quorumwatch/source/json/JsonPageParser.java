package io.quorumwatch.source.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.exposition.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON token by token as it arrives and makes samples of what its kind of page is wanted for; all else is passed over, so that a
 * page costs what is taken from it, however much else is in it. What nobody writes makes a page unreadable: names of more than
 * {@value #LONGEST_NAME} characters, things within things deeper than {@value #JsonLimits.MAX_DEPTH}, numbers of more than a thousand digits.
 */
public abstract class JsonPageParser implements PageParser {

    private static final int LONGEST_NAME = 1000;

    private final JsonFactory json;
    private final int mostSamples;

    /** The field that is being read at each depth; null in an array. */
    private final @Nullable String[] fields = new String[JsonLimits.MAX_DEPTH + 2];

    private final List<Sample> samples = new ArrayList<>();
    private @Nullable JsonParser parser;
    private int depth;
    private long bytes;
    private boolean isWhole;

    /** How many samples the pages before this one have given, of several that are read as one. */
    private int earlier;

    private @Nullable ScrapeFailure failure;
    private @Nullable String exceededLimit;

    /**
     * @param longestText the most characters of a text that is not unreadable
     * @param mostSamples the most samples that a page may give; of several in a row, each
     */
    protected JsonPageParser(int longestText, int mostSamples) {
        this.mostSamples = mostSamples;
        // Names are not interned: a page can have a million of them, each new.
        json = JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(JsonLimits.MAX_DEPTH)
                        .maxNameLength(LONGEST_NAME)
                        .maxStringLength(longestText)
                        .build())
                .build();
    }

    /** Takes in a token. A text, number, true or false belongs to the {@link #field} of the present {@link #depth}. */
    protected abstract void read(JsonToken token, JsonParser from) throws IOException;

    /** Whether what has been read is such a page, now that its end has been reached. */
    protected abstract boolean isMeant();

    /** Whether another page may follow the one that has ended, as where several are read as one. */
    protected boolean maySomethingFollow() {
        return false;
    }

    /** How many objects and arrays are open; within an object's or array's first and last token, that one included. */
    protected final int depth() {
        return depth;
    }

    /** The field that is being read in the object of that depth; null in an array. */
    protected final @Nullable String field(int of) {
        return fields[of];
    }

    protected final void add(String family, List<String> labels, double value) {
        if (hasRoomFor(1)) {
            samples.add(new Sample(family, Labels.of(labels), value, Sample.NO_TIMESTAMP));
        }
    }

    /** Whether the page may give so many more samples; one that may not is given up. */
    protected final boolean hasRoomFor(int more) {
        if (samples.size() - earlier + more > mostSamples) {
            exceed(
                    ScrapeFailure.TOO_MANY_SAMPLES,
                    "the response exceeds the limit of " + LimitText.count(mostSamples) + " values");
        }
        return failure == null;
    }

    protected final void fail(ScrapeFailure reason) {
        failure = reason;
    }

    /** Fails the page because of the described limit. */
    protected final void exceed(ScrapeFailure reason, String limit) {
        failure = reason;
        exceededLimit = limit;
    }

    @Override
    public final @Nullable String exceededLimit() {
        return exceededLimit;
    }

    @Override
    public void reset() {
        exceededLimit = null;
        parser = null;
        samples.clear();
        depth = 0;
        bytes = 0;
        isWhole = false;
        earlier = 0;
        failure = null;
    }

    @Override
    public final @Nullable ScrapeFailure accept(byte[] chunk, int from, int to) {
        bytes += to - from;
        if (failure == null && to > from) {
            try {
                JsonParser reading = parser == null ? json.createNonBlockingByteArrayParser() : parser;
                parser = reading;
                ((ByteArrayFeeder) reading.getNonBlockingInputFeeder()).feedInput(chunk, from, to);
                readAll(reading);
            } catch (StreamConstraintsException tooMuch) {
                exceed(ScrapeFailure.BAD_BODY, "the response " + JsonLimits.exceeded(tooMuch));
            } catch (IOException notJson) {
                failure = ScrapeFailure.BAD_BODY;
            }
        }
        return failure;
    }

    private void readAll(JsonParser from) throws IOException {
        for (JsonToken token = from.nextToken();
                token != null && token != JsonToken.NOT_AVAILABLE && failure == null;
                token = from.nextToken()) {
            if (isWhole && !maySomethingFollow()) {
                failure = ScrapeFailure.BAD_BODY;
                return;
            }
            if (isWhole) {
                isWhole = false;
                earlier = samples.size();
            }
            switch (token) {
                case START_OBJECT, START_ARRAY -> {
                    depth++;
                    fields[depth] = null;
                    read(token, from);
                }
                case END_OBJECT, END_ARRAY -> {
                    read(token, from);
                    depth--;
                    isWhole = depth == 0;
                }
                case FIELD_NAME -> fields[depth] = from.currentName();
                default -> read(token, from);
            }
        }
    }

    /** Something may have begun behind the page. */
    private void readEnd() {
        if (failure == null && parser != null) {
            try {
                parser.getNonBlockingInputFeeder().endOfInput();
                readAll(parser);
            } catch (IOException unfinished) {
                failure = ScrapeFailure.BAD_BODY;
            }
        }
    }

    @Override
    public final PageResult finish() {
        readEnd();
        if (failure == null && !(isWhole && isMeant())) {
            failure = ScrapeFailure.BAD_BODY;
        }
        List<Sample> read = failure == null ? List.copyOf(samples) : List.of();
        PageResult result = new PageResult(failure, new Page(read, 1, bytes, Map.of()));
        // Others wait in a pool for the next page, and a page can be large.
        reset();
        return result;
    }
}
