package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.PeerIssuer;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The optional {@code probe} field of a recorded scrape. Each line repeats the latest probe, so a recording can be cut anywhere. */
final class ProbeJson {

    private ProbeJson() {}

    static void write(ObjectNode line, @Nullable ProbeResult probe, @Nullable URI url) {
        if (probe == null) {
            return;
        }
        Connection connection = probe.connection();
        ObjectNode json = line.putObject("probe");
        writeTime(json, "at", connection.at());
        writeFailure(json, connection.failure());
        CauseJson.write(json, connection.cause(), url);
        if (connection.error() != null) {
            json.put("detail", connection.error());
        }
        writeTime(json, "certificate_expiry", connection.certificateExpiry());
        writeTime(json, "client_certificate_expiry", connection.clientCertificateExpiry());
        writeTime(json, "ca_file_expiry", probe.authorityExpiry());
        if (probe.peerIssuer() != PeerIssuer.UNPROVEN) {
            json.put("peer_issuer", probe.peerIssuer() == PeerIssuer.SAME ? "same" : "pending");
        }
        for (PeerCertificate certificate : probe.peerCertificates()) {
            ObjectNode each =
                    json.withArrayProperty("peer_certificates").addObject().put("url", certificate.url());
            if (certificate.expiry() == null) {
                each.put("unchecked", certificate.unchecked());
            } else {
                each.put("expiry", certificate.expiry().toEpochMilli()).put("wrong_name", certificate.wrongName());
            }
        }
        ObjectNode responses = json.putObject("responses");
        new TreeMap<>(probe.responses()).forEach((name, response) -> {
            String body = response.body();
            String scrubbed =
                    url == null || body.startsWith("{") ? Urls.scrubResponse(body, url) : Urls.scrub(body, url);
            writeFailure(
                    responses.putObject(name).put("status", response.status()).put("body", scrubbed),
                    response.failure());
        });
    }

    /** Returns null if the line has no probe with a time; the scrape is then evaluated from its metrics alone. */
    static @Nullable ProbeResult read(JsonNode line) {
        JsonNode probe = line.path("probe");
        Instant at = time(probe.path("at"));
        if (at == null) {
            return null;
        }
        Map<String, Response> responses = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : probe.path("responses").properties()) {
            JsonNode response = entry.getValue();
            responses.put(
                    entry.getKey(),
                    new Response(
                            response.path("status").asInt(),
                            response.path("body").asText(),
                            failure(response)));
        }
        Instant expiry = time(probe.path("certificate_expiry"));
        RequestFailure cause = CauseJson.read(probe);
        return new ProbeResult(
                new Connection(
                        at,
                        cause == null ? failure(probe) : cause.reason(),
                        cause == null ? probe.path("detail").textValue() : cause.detail(),
                        expiry,
                        time(probe.path("client_certificate_expiry")),
                        cause),
                responses,
                readPeerCertificates(probe),
                time(probe.path("ca_file_expiry")),
                switch (probe.path("peer_issuer").asText()) {
                    case "same" -> PeerIssuer.SAME;
                    case "pending" -> PeerIssuer.PENDING;
                    default -> PeerIssuer.UNPROVEN;
                });
    }

    /** Writes the optional field {@code checks}: the latest result of each kind. */
    static void writeChecks(ObjectNode line, List<ClientCheck> checks, @Nullable URI url) {
        for (ClientCheck check : checks) {
            ObjectNode json = line.withObjectProperty("checks")
                    .putObject(check.kind().word())
                    .put("outcome", check.outcome().word())
                    .put("at", check.at().toEpochMilli())
                    .put("seconds", check.seconds())
                    .put("error", check.error())
                    .put("fault", check.fault() == null ? null : check.fault().word());
            CauseJson.write(json, check.cause(), url);
            writeTime(json, "client_certificate_expiry", check.clientCertificateExpiry());
            ClientCheck.ServerCertificate presented = check.serverCertificate();
            if (presented != null) {
                json.put("certificate_expiry", presented.expiry().toEpochMilli())
                        .put("certificate_verified", presented.verified());
            }
            check.signals()
                    .forEach((name, value) -> json.withObjectProperty("signals").put(name, value));
        }
    }

    /** Ignores kinds, outcomes and faults that this release does not know. */
    static List<ClientCheck> readChecks(JsonNode line) {
        return Arrays.stream(ClientCheck.Kind.values())
                .map(kind -> readCheck(kind, line.path("checks").path(kind.word())))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable ClientCheck readCheck(ClientCheck.Kind kind, JsonNode json) {
        ClientCheck.Outcome outcome = CauseJson.named(ClientCheck.Outcome.values(), json.path("outcome"));
        if (outcome == null) {
            return null;
        }
        Map<String, Double> signals = new HashMap<>();
        json.path("signals")
                .properties()
                .forEach(entry -> signals.put(entry.getKey(), entry.getValue().asDouble(Double.NaN)));
        Instant expiry = time(json.path("certificate_expiry"));
        ClientCheck recorded = new ClientCheck(
                        kind,
                        outcome,
                        Instant.ofEpochMilli(json.path("at").asLong()),
                        json.path("seconds").asDouble(),
                        json.path("error").textValue(),
                        CauseJson.named(ClientCheck.Fault.values(), json.path("fault")),
                        null,
                        null,
                        Map.of(),
                        null)
                .withSignals(signals)
                .withServerCertificate(
                        expiry == null
                                ? null
                                : new ClientCheck.ServerCertificate(
                                        expiry,
                                        json.path("certificate_verified").asBoolean()))
                .withClientCertificateExpiry(time(json.path("client_certificate_expiry")));
        RequestFailure cause = CauseJson.read(json);
        return cause == null ? recorded : Checker.reevaluate(recorded, cause);
    }

    private static void writeTime(ObjectNode json, String name, @Nullable Instant time) {
        if (time != null) {
            json.put(name, time.toEpochMilli());
        }
    }

    private static List<PeerCertificate> readPeerCertificates(JsonNode probe) {
        return JsonStreams.values(probe.path("peer_certificates"))
                .map(each -> new PeerCertificate(
                        each.path("url").asText(),
                        time(each.path("expiry")),
                        each.path("wrong_name").asBoolean(),
                        each.path("unchecked").textValue()))
                .toList();
    }

    static void writeFailure(ObjectNode json, @Nullable ScrapeFailure failure) {
        if (failure != null) {
            json.put("error", failure.word());
        }
    }

    static @Nullable ScrapeFailure failure(JsonNode parent) {
        if (!parent.hasNonNull("error")) {
            return null;
        }
        return Arrays.stream(ScrapeFailure.values())
                .filter(failure -> failure.word().equals(parent.path("error").asText()))
                .findFirst()
                .orElse(ScrapeFailure.INTERNAL);
    }

    private static @Nullable Instant time(JsonNode millis) {
        return millis.isNumber() ? Instant.ofEpochMilli(millis.asLong()) : null;
    }
}
