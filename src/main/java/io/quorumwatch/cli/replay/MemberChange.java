package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.source.discovery.RosterInputs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One line of {@value #FILE}.
 *
 * @param members those that the recorder watched from this time on
 * @param inputs what it chose them from; null in recordings of releases up to 0.3.0
 */
record MemberChange(
        Instant at, List<MemberConfig> members, @Nullable RosterInputs inputs) {

    static final String FILE = "members.jsonl";
    private static final int VERSION = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    String line() throws IOException {
        ObjectNode json = JSON.createObjectNode()
                .put(FormatVersion.FIELD, VERSION)
                .put("at", at.toEpochMilli())
                .putPOJO("members", entries(members));
        if (inputs != null) {
            json.putObject("inputs")
                    .putPOJO("configured", entries(inputs.configured()))
                    .putPOJO("discovered", entries(inputs.discovered()))
                    .putPOJO(
                            "allow",
                            inputs.memberList() == null
                                    ? null
                                    : inputs.memberList().patterns())
                    .put("tls", inputs.tls());
        }
        return JSON.writeValueAsString(json) + "\n";
    }

    static List<MemberChange> read(Path recording) throws IOException {
        Path file = recording.resolve(FILE);
        List<MemberChange> changes = new ArrayList<>();
        // The last line of a recording that was killed may be incomplete.
        String text = Files.exists(file) ? Files.readString(file) : "";
        try {
            for (String line :
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                JsonNode json = JSON.readTree(line);
                FormatVersion.require(json, VERSION, file);
                changes.add(new MemberChange(
                        Instant.ofEpochMilli(json.required("at").asLong()),
                        readMembers(json.required("members")),
                        json.has("inputs") ? readInputs(json.path("inputs")) : null));
            }
        } catch (JacksonException | IllegalArgumentException | DateTimeParseException invalid) {
            throw new BadRecordingException(file + ": line " + (changes.size() + 1) + " is invalid");
        }
        return changes;
    }

    private static RosterInputs readInputs(JsonNode json) {
        JsonNode allow = json.path("allow");
        return new RosterInputs(
                readMembers(json.required("configured")),
                readMembers(json.required("discovered")),
                allow.isArray()
                        ? new AllowedHosts(
                                JsonStreams.values(allow).map(JsonNode::asText).toList())
                        : null,
                json.path("tls").asBoolean());
    }

    private static List<MemberConfig> readMembers(JsonNode json) {
        return JsonStreams.values(json).map(MemberChange::member).toList();
    }

    private static List<Map<String, Object>> entries(List<MemberConfig> members) {
        return members.stream().map(MemberChange::entry).toList();
    }

    private static Map<String, Object> entry(MemberConfig member) {
        Map<String, Object> entry = RecordedConfig.member(member);
        Pod pod = member.pod();
        if (pod != null) {
            ObjectNode json = JSON.createObjectNode()
                    .put("namespace", pod.namespace())
                    .put("uid", pod.uid())
                    .put("address", pod.address())
                    .put("state", pod.state().name())
                    .put("detail", pod.detail())
                    .put("oom_killed_at", Objects.toString(pod.oomKilledAt(), null))
                    .put("terminating", pod.terminating());
            if (pod.shutdown() != null) {
                json.putObject("shutdown")
                        .put("stateful_set", pod.shutdown().statefulSet())
                        .put("deleted", pod.shutdown().deleted());
            }
            if (pod.lostNode() != null) {
                json.putObject("lost_node")
                        .put("name", pod.lostNode().name())
                        .put("deleted", pod.lostNode().deleted());
            }
            entry.put("pod", json);
        }
        return entry;
    }

    private static MemberConfig member(JsonNode json) {
        URI url = json.has("metrics") ? URI.create(json.path("metrics").asText()) : null;
        Pod pod = json.has("pod") ? pod(json.path("pod")) : null;
        return new MemberConfig(
                        json.required("name").asText(),
                        json.required("role").asText(),
                        url,
                        MemberConfig.Access.PLAIN,
                        null)
                .withPod(pod)
                .withHost(json.path("host").textValue());
    }

    private static Pod pod(JsonNode json) {
        String killedAt = json.path("oom_killed_at").textValue();
        return new Pod(
                json.required("namespace").asText(),
                json.path("uid").textValue(),
                json.path("address").textValue(),
                Pod.State.valueOf(json.path("state").asText()),
                json.path("detail").asText(),
                killedAt == null ? null : Instant.parse(killedAt),
                json.path("terminating").asBoolean(),
                json.has("shutdown")
                        ? new Pod.Shutdown(
                                json.at("/shutdown/stateful_set").asText(),
                                json.at("/shutdown/deleted").asBoolean())
                        : null,
                json.has("lost_node")
                        ? new Pod.LostNode(
                                json.at("/lost_node/name").asText(),
                                json.at("/lost_node/deleted").asBoolean())
                        : null);
    }
}
