package io.quorumwatch.profile.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.AlarmType;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What etcd's responses to one probe say. Null means unknown.
 *
 * @param unavailable why the member list cannot be read, unless the reason is a temporary outage
 * @param foreignHealthError the reason of a failed /health, if it is not one that etcd itself gives
 */
record ProbeReport(
        @Nullable Boolean healthy,
        @Nullable String clusterId,
        @Nullable Boolean learner,
        @Nullable List<Peer> members,
        @Nullable List<Alarm> alarms,
        @Nullable String unavailable,
        @Nullable String foreignHealthError) {

    static final ProbeReport NONE = new ProbeReport(null, null, null, null, null, null, null);

    /** By etcd's names. */
    static final Map<String, AlarmType> ALARM_TYPES =
            Map.of("NOSPACE", AlarmType.NO_SPACE, "CORRUPT", AlarmType.CORRUPT);

    /** Matches {@code memberID:12 alarm:NOSPACE} in a status and {@code ALARM NOSPACE} in a health response. */
    private static final Pattern ALARM_TEXT = Pattern.compile("(?:memberID:(\\d+)\\s+)?(?:alarm:|ALARM )(\\w+)");

    /** How the reasons of etcd's own /health start. Before 3.5 it gives none. */
    private static final Pattern OWN_REASON = Pattern.compile("ALARM|RAFT NO LEADER|RANGE ERROR|QGET ERROR");

    private static final Pattern PEER_URL =
            Pattern.compile("https?://(?:\\w[\\w.-]{0,252}|\\[[0-9a-fA-F:.]{2,45}]):([1-9]\\d{0,4})");
    private static final int MAX_PORT = 65_535;
    private static final int MAX_REASON = 200;

    static ProbeReport of(ProbeResult probe) {
        Response listResponse = probe.responses().get(EtcdApi.MEMBERS.name());
        Response healthResponse = probe.responses().get(EtcdApi.HEALTH.name());
        JsonNode list = gatewayResult(listResponse);
        JsonNode status = gatewayResult(probe.responses().get(EtcdApi.STATUS.name()));
        JsonNode alarmList = gatewayResult(probe.responses().get(EtcdApi.ALARMS.name()));
        JsonNode health = EtcdApi.parse(healthResponse);
        List<Peer> members = members(list);
        Boolean learner = learner(status, listResponse);
        List<Alarm> alarms = alarms(alarmList, status, health);
        return new ProbeReport(
                healthy(probe, health, alarms),
                id((status.isObject() ? status : list)
                        .path("header")
                        .path("cluster_id")
                        .asText()),
                learner,
                members,
                alarms,
                members != null || Boolean.TRUE.equals(learner) ? null : unavailable(probe, listResponse),
                foreignHealthError(health));
    }

    /** Returns the {@link #members()} of a probe without parsing its other responses. */
    static @Nullable List<Peer> membersOf(ProbeResult probe) {
        return members(gatewayResult(probe.responses().get(EtcdApi.MEMBERS.name())));
    }

    private static @Nullable String foreignHealthError(JsonNode health) {
        String reason = health.path("reason").asText();
        return health.path("health").asBoolean(true)
                        || reason.isEmpty()
                        || OWN_REASON.matcher(reason).lookingAt()
                ? null
                : quotable(reason);
    }

    /** A server's text as one short line. */
    static String quotable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_REASON)).replaceAll("[\\p{C}\\s]+", " ");
    }

    /** The gateway omits empty fields, so only the header distinguishes an empty result from another server's JSON. */
    private static JsonNode gatewayResult(@Nullable Response response) {
        JsonNode json = EtcdApi.parse(response);
        return response != null && response.status() == 200 && json.has("header") ? json : MissingNode.getInstance();
    }

    /** With a blocked database, /health can pass while the requests after it hang. */
    private static @Nullable Boolean healthy(ProbeResult probe, JsonNode health, @Nullable List<Alarm> alarms) {
        Response read = probe.responses().get(EtcdApi.READ.name());
        if ((read != null || probe.responses().containsKey(EtcdApi.HEALTH.name()))
                && probe.responses().values().stream()
                        .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT)) {
            return false;
        }
        if (read != null) {
            return healthyByRead(read, alarms);
        }
        return health.has("health") ? health.path("health").asBoolean() : null;
    }

    /** The result that /health would have. etcd checks permissions after the consensus round, so a denied read passes. */
    private static @Nullable Boolean healthyByRead(Response read, @Nullable List<Alarm> alarms) {
        String error = EtcdApi.parse(read).path("message").asText();
        if (gatewayResult(read).isObject() || error.equals("etcdserver: permission denied")) {
            return alarms == null || alarms.isEmpty();
        }
        return (read.status() >= 500 && error.startsWith("etcdserver:")) ? false : null;
    }

    private static @Nullable Boolean learner(JsonNode status, @Nullable Response list) {
        if (list != null && list.status() != 200 && list.body().contains("not supported for learner")) {
            return true;
        }
        return status.isObject() ? status.path("isLearner").asBoolean() : null;
    }

    private static @Nullable List<Peer> members(JsonNode list) {
        List<Peer> members = new ArrayList<>();
        for (JsonNode member : list.path("members")) {
            String id = id(member.path("ID").asText());
            if (id == null) {
                return null;
            }
            members.add(new Peer(
                    id, member.path("name").asText(), member.path("isLearner").asBoolean(), peerUrl(member)));
        }
        return members.isEmpty() ? null : List.copyOf(members);
    }

    /** The URL ends up in connections and suggested commands, so anything but a plain host and port is dropped. */
    private static @Nullable String peerUrl(JsonNode member) {
        Matcher url = PEER_URL.matcher(member.path("peerURLs").path(0).asText());
        try {
            return url.matches() && Integer.parseInt(url.group(1)) <= MAX_PORT ? new URI(url.group()).toString() : null;
        } catch (URISyntaxException malformed) {
            return null;
        }
    }

    private static @Nullable List<Alarm> alarms(JsonNode list, JsonNode status, JsonNode health) {
        List<Alarm> alarms = new ArrayList<>();
        if (list.isObject()) {
            list.path("alarms")
                    .forEach(alarm -> add(
                            alarms,
                            alarm.path("alarm").asText(),
                            alarm.path("memberID").asText()));
            return List.copyOf(alarms);
        }
        JsonNode errors = status.isObject() ? status.path("errors") : health.path("reason");
        ALARM_TEXT.matcher(errors.toString()).results().forEach(match -> add(alarms, match.group(2), match.group(1)));
        return status.isObject() || health.path("health").asBoolean() || !alarms.isEmpty() ? List.copyOf(alarms) : null;
    }

    private static void add(List<Alarm> alarms, String name, @Nullable String memberId) {
        AlarmType type = ALARM_TYPES.get(name);
        if (type != null) {
            alarms.add(new Alarm(type, memberId == null ? null : id(memberId), false));
        }
    }

    private static @Nullable String unavailable(ProbeResult probe, @Nullable Response list) {
        if (list == null) {
            return null;
        }
        String problem = list.failure() == null
                ? "HTTP " + list.status()
                : list.failure().word();
        String fix = switch (list.status()) {
            case 400, 401, 403 ->
                rejectsCommonName(probe, list)
                        ? "Use a client certificate without a common name, together with basic-auth: with authentication enabled, "
                                + "etcd's gateway rejects every request whose certificate has one."
                        : "Give the member credentials that may list members and alarms.";
            case 404 ->
                "Set the parameter grpc-port to etcd's client port, usually 2379, and tls to a client certificate if it needs one. "
                        + "On OpenShift, also scrape port 9978 instead of 9979.";
            default -> "Check that the agent reaches etcd's client port, and that the member is healthy.";
        };
        return "etcd's member list is unavailable (" + problem + "), so voters and alarms may be missed. " + fix;
    }

    /** This is the gateway's only 400 in plain text. Probes keep only JSON bodies, so its wording cannot be matched. */
    private static boolean rejectsCommonName(ProbeResult probe, Response list) {
        return list.status() == 400
                && list.body().isEmpty()
                && probe.connection().certificateExpiry() != null;
    }

    /** Converts a decimal id of the gateway to the hexadecimal form that metrics and etcdctl use. */
    static @Nullable String id(String decimal) {
        // Ids are absent in every probe of a metrics-only port, and an exception is expensive.
        if (decimal.isEmpty()) {
            return null;
        }
        try {
            return Long.toHexString(Long.parseUnsignedLong(decimal));
        } catch (NumberFormatException notAnId) {
            return null;
        }
    }
}
