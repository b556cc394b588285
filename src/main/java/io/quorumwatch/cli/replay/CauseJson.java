package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.ErrorTrace;
import io.quorumwatch.bus.ErrorTrace.Thrown;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.bus.Word;
import io.quorumwatch.client.Failure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.JsonStreams;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The optional {@code cause} field of a recorded scrape, probe or check. A recorded exception is classified again when it is read. */
final class CauseJson {

    private CauseJson() {}

    static void write(ObjectNode parent, @Nullable RequestFailure cause, @Nullable URI url) {
        if (cause == null) {
            return;
        }
        ObjectNode json = parent.putObject("cause")
                .put("kind", cause.kind().word())
                .put("reason", cause.reason().word());
        if (cause.status() != 0) {
            json.put("status", cause.status());
        }
        if (cause.tls() != null) {
            json.put("tls", cause.tls().word());
        }
        if (cause.detail() != null) {
            json.put("detail", scrub(cause.detail(), url));
        }
        ErrorTrace trace = cause.trace();
        if (trace != null) {
            ArrayNode exceptions = json.put("connected", trace.connected()).putArray("exceptions");
            for (Thrown thrown : trace.exceptions()) {
                exceptions.addObject().put("type", thrown.type()).put("message", scrub(thrown.message(), url));
            }
        }
    }

    /** Returns null if there is no cause that this release understands. The older fields then apply. */
    static @Nullable RequestFailure read(JsonNode parent) {
        JsonNode json = parent.path("cause");
        if (!json.isObject()) {
            return null;
        }
        List<Thrown> exceptions = JsonStreams.values(json.path("exceptions"))
                .map(each -> new Thrown(
                        each.path("type").asText(), each.path("message").asText()))
                .toList();
        // A library upgrade may have removed a class. The recorded classification is then the better one.
        if (!exceptions.isEmpty() && exceptions.stream().allMatch(thrown -> thrown.is(Throwable.class))) {
            return Failure.classify(new ErrorTrace(json.path("connected").asBoolean(), exceptions));
        }
        Kind kind = named(Kind.values(), json.path("kind"));
        ScrapeFailure reason = named(ScrapeFailure.values(), json.path("reason"));
        if (kind == null || reason == null) {
            return null;
        }
        TlsFault tls = named(TlsFault.values(), json.path("tls"));
        return new RequestFailure(
                kind,
                reason,
                json.path("status").asInt(),
                tls,
                null,
                json.path("detail").textValue(),
                null);
    }

    static <T extends Word> @Nullable T named(T[] values, JsonNode name) {
        return Arrays.stream(values)
                .filter(value -> value.word().equals(name.textValue()))
                .findFirst()
                .orElse(null);
    }

    private static String scrub(String text, @Nullable URI url) {
        return url == null ? text : Urls.scrub(text, url);
    }
}
