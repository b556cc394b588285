package io.quorumwatch.bus;

import static io.quorumwatch.bus.JsonForm.put;

import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.AlarmType;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.Peer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@code status} object in the JSON form of a reading. */
final class MemberStatusJson {

    private MemberStatusJson() {}

    static Map<String, Object> write(MemberStatus status) {
        Map<String, Object> json = new TreeMap<>();
        put(json, "connection", status.connection() == null ? null : writeConnection(status.connection()));
        put(json, "healthy", status.healthy());
        put(json, "cluster_id", status.clusterId());
        put(json, "members", writeAll(status.members(), MemberStatusJson::writePeer));
        put(json, "known_ids", status.knownIds());
        put(json, "role_uncertain", status.roleUncertain());
        put(json, "alarms", writeAll(status.alarms(), MemberStatusJson::writeAlarm));
        put(json, "probes_unavailable", status.probesUnavailable());
        return json;
    }

    static MemberStatus read(Map<String, Object> object) {
        if (object.isEmpty()) {
            return MemberStatus.NONE;
        }
        JsonFields json = new JsonFields(object);
        return new MemberStatus(
                json.raw("connection") == null ? null : readConnection(new JsonFields(json.object("connection"))),
                json.raw("healthy") == null ? null : json.truth("healthy"),
                json.textOrNull("cluster_id"),
                readAll(json, "members", peer -> new Peer(peer.text("id"), peer.text("name"), peer.truth("learner"))),
                json.texts("known_ids"),
                json.truth("role_uncertain"),
                readAll(json, "alarms", MemberStatusJson::readAlarm),
                json.textOrNull("probes_unavailable"));
    }

    private static Map<String, Object> writeConnection(Connection connection) {
        ScrapeFailure failure = connection.failure();
        Instant expiry = connection.certificateExpiry();
        Map<String, Object> json = new TreeMap<>();
        put(json, "at", JsonForm.time(connection.at()));
        put(json, "failure", failure == null ? null : failure.word());
        put(json, "error", connection.error());
        put(json, "certificate_expiry", expiry == null ? null : JsonForm.time(expiry));
        return json;
    }

    private static Connection readConnection(JsonFields json) {
        return new Connection(
                json.time("at"),
                json.wordOrNull(ScrapeFailure.class, "failure"),
                json.textOrNull("error"),
                json.raw("certificate_expiry") == null ? null : json.time("certificate_expiry"));
    }

    private static Map<String, Object> writePeer(Peer peer) {
        return new TreeMap<>(Map.of("id", peer.id(), "name", peer.name(), "learner", peer.learner()));
    }

    private static Map<String, Object> writeAlarm(Alarm alarm) {
        Map<String, Object> json = new TreeMap<>(Map.of("type", alarm.type().word(), "inferred", alarm.inferred()));
        put(json, "member_id", alarm.memberId());
        return json;
    }

    private static Alarm readAlarm(JsonFields json) {
        return new Alarm(json.word(AlarmType.class, "type"), json.textOrNull("member_id"), json.truth("inferred"));
    }

    private static <T> @Nullable List<Object> writeAll(@Nullable List<T> items, Function<T, Object> writer) {
        return items == null ? null : items.stream().map(writer).toList();
    }

    private static <T> @Nullable List<T> readAll(JsonFields json, String name, Function<JsonFields, T> reader) {
        return json.raw(name) == null
                ? null
                : json.objects(name).stream().map(JsonFields::new).map(reader).toList();
    }
}
