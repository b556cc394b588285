package io.quorumwatch.replay;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.ProbeResult;
import io.quorumwatch.source.scrape.ProbeResult.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The optional {@code probe} field of a recorded scrape. Each line repeats the latest probe, so a recording can be cut anywhere. */
final class ProbeJson {

    private ProbeJson() {}

    static void write(JsonGenerator json, @Nullable ProbeResult probe, @Nullable URI url) throws IOException {
        if (probe == null) {
            return;
        }
        Connection connection = probe.connection();
        json.writeObjectFieldStart("probe");
        json.writeNumberField("at", connection.at().toEpochMilli());
        writeFailure(json, connection.failure());
        if (connection.error() != null) {
            json.writeStringField("detail", connection.error());
        }
        if (connection.certificateExpiry() != null) {
            json.writeNumberField(
                    "certificate_expiry", connection.certificateExpiry().toEpochMilli());
        }
        if (connection.clientCertificateExpiry() != null) {
            json.writeNumberField(
                    "client_certificate_expiry",
                    connection.clientCertificateExpiry().toEpochMilli());
        }
        writePeerCertificates(json, probe.peerCertificates());
        json.writeObjectFieldStart("responses");
        for (Map.Entry<String, Response> response : new TreeMap<>(probe.responses()).entrySet()) {
            json.writeObjectFieldStart(response.getKey());
            json.writeNumberField("status", response.getValue().status());
            String body = response.getValue().body();
            json.writeStringField(
                    "body",
                    url == null || body.startsWith("{") ? Urls.scrubResponse(body, url) : Urls.scrub(body, url));
            writeFailure(json, response.getValue().failure());
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeEndObject();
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
        return new ProbeResult(
                new Connection(
                        at,
                        failure(probe),
                        probe.path("detail").textValue(),
                        expiry,
                        time(probe.path("client_certificate_expiry"))),
                responses,
                readPeerCertificates(probe));
    }

    /** Writes the optional field {@code checks}: the latest result of each kind. */
    static void writeChecks(JsonGenerator json, List<ClientCheck> checks) throws IOException {
        if (checks.isEmpty()) {
            return;
        }
        json.writeObjectFieldStart("checks");
        for (ClientCheck check : checks) {
            json.writeObjectFieldStart(check.kind().word());
            json.writeStringField("outcome", check.outcome().word());
            json.writeNumberField("at", check.at().toEpochMilli());
            json.writeNumberField("seconds", check.seconds());
            json.writeStringField("error", check.error());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** Ignores kinds and outcomes that this release does not know. */
    static List<ClientCheck> readChecks(JsonNode line) {
        return Arrays.stream(ClientCheck.Kind.values())
                .flatMap(kind -> {
                    JsonNode check = line.path("checks").path(kind.word());
                    return Arrays.stream(ClientCheck.Outcome.values())
                            .filter(outcome ->
                                    outcome.word().equals(check.path("outcome").textValue()))
                            .map(outcome -> new ClientCheck(
                                    kind,
                                    outcome,
                                    Instant.ofEpochMilli(check.path("at").asLong()),
                                    check.path("seconds").asDouble(),
                                    check.path("error").textValue()));
                })
                .toList();
    }

    private static void writePeerCertificates(JsonGenerator json, List<PeerCertificate> certificates)
            throws IOException {
        if (certificates.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("peer_certificates");
        for (PeerCertificate certificate : certificates) {
            json.writeStartObject();
            json.writeStringField("url", certificate.url());
            if (certificate.expiry() == null) {
                json.writeStringField("unchecked", certificate.unchecked());
            } else {
                json.writeNumberField("expiry", certificate.expiry().toEpochMilli());
                json.writeBooleanField("wrong_name", certificate.wrongName());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static List<PeerCertificate> readPeerCertificates(JsonNode probe) {
        return probe.path("peer_certificates")
                .valueStream()
                .map(each -> new PeerCertificate(
                        each.path("url").asText(),
                        time(each.path("expiry")),
                        each.path("wrong_name").asBoolean(),
                        each.path("unchecked").textValue()))
                .toList();
    }

    static void writeFailure(JsonGenerator json, @Nullable ScrapeFailure failure) throws IOException {
        if (failure != null) {
            json.writeStringField("error", failure.word());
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
