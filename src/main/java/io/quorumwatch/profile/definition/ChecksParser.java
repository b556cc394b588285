package io.quorumwatch.profile.definition;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.source.check.CheckSpec;
import io.quorumwatch.source.check.Protocol;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Parses a profile's {@code checks}. */
final class ChecksParser {

    private static final List<String> KEYS = List.of("connect", "read", "write");

    private ChecksParser() {}

    static CheckBlindSpots.Declared parse(Layers layers) {
        Map<String, CheckSpec> checks = layers.merged("checks", (key, node) -> {
            if (!KEYS.contains(key)) {
                throw node.unknown("key", key, KEYS);
            }
            return check(Kind.valueOf(key.toUpperCase(Locale.ROOT)), node);
        });
        ProfileNode write = layers.merged("checks").get("write");
        // Anything but text is ignored, as it has never been an error.
        String withoutWrites =
                write == null || !write.isMap() ? "" : write.get("blind-spot").scalar();
        return new CheckBlindSpots.Declared(
                List.copyOf(checks.values()), withoutWrites.isBlank() ? null : withoutWrites);
    }

    private static CheckSpec check(Kind kind, ProfileNode node) {
        node.allowOnly(
                "protocol",
                "port",
                "when",
                "needs-credentials",
                "waits-for-log",
                "hint",
                "blind-spot",
                "method",
                "path",
                "body",
                "statuses",
                "expect",
                "denied",
                "failed",
                "skipped",
                "login",
                "login-after");
        Protocol protocol = node.get("protocol").oneOf(List.of(Protocol.values()), Protocol.HTTP);
        boolean needsPath = protocol == Protocol.HTTP || protocol == Protocol.GRPC;
        String path = needsPath || node.has("path") ? node.get("path").text() : "/";
        if (protocol == Protocol.GRPC
                && node.has("body")
                && !node.get("body").text().matches("(\\p{XDigit}{2})*+")) {
            throw node.get("body").invalid("a protobuf message in hexadecimal");
        }
        if (!path.matches("/[\\w./~?&=:,+%{}-]*")) {
            throw node.get("path").invalid("a URL path such as /v1/kv/quorumwatch");
        }
        List<String> methods = kind == Kind.WRITE ? List.of("GET", "POST", "PUT", "DELETE") : List.of("GET", "POST");
        String method =
                node.has("method") ? node.get("method").oneOf(methods, "method") : node.has("body") ? "POST" : "GET";
        return new CheckSpec(
                kind,
                protocol,
                node.get("port").texts(),
                node.get("when").optionalText(),
                node.get("needs-credentials").flag(),
                node.get("waits-for-log").flag(),
                node.get("hint").optionalText(),
                new CheckSpec.Http(
                        method,
                        path,
                        node.get("body").optionalText(),
                        node.has("statuses") ? node.get("statuses").texts() : List.of("200"),
                        node.has("expect") ? node.get("expect").text() : "",
                        node.get("denied").texts(),
                        node.get("failed").texts(),
                        node.get("skipped").texts(),
                        node.has("login") ? ProfileFile.path(node.get("login")) : "",
                        node.get("login-after").texts()));
    }
}
