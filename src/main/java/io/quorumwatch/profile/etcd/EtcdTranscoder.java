package io.quorumwatch.profile.etcd;

import static io.quorumwatch.profile.etcd.MessageType.bool;
import static io.quorumwatch.profile.etcd.MessageType.bytes;
import static io.quorumwatch.profile.etcd.MessageType.enumeration;
import static io.quorumwatch.profile.etcd.MessageType.message;
import static io.quorumwatch.profile.etcd.MessageType.string;
import static io.quorumwatch.profile.etcd.MessageType.uint64;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.google.protobuf.ByteString;
import io.quorumwatch.profile.etcd.MessageType.Field;
import io.quorumwatch.source.scrape.probe.Transcoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Does the work of etcd's HTTP gateway for the agent's own requests. The field numbers are those of etcd's v3 API. */
final class EtcdTranscoder implements Transcoder {

    private record Method(String name, MessageType request, MessageType response) {}

    private static final ObjectReader JSON = new ObjectMapper().reader();
    private static final MessageType EMPTY = MessageType.of();
    private static final Field HEADER = message(1, "header", uint64(1, "cluster_id"), uint64(2, "member_id"));
    private static final Field KEY = bytes(1, "key");
    private static final Field MEMBERS = message(
                    2,
                    "members",
                    uint64(1, "ID"),
                    string(2, "name"),
                    string(3, "peerURLs").repeated(),
                    string(4, "clientURLs").repeated(),
                    bool(5, "isLearner"))
            .repeated();
    private static final Field ALARMS = message(
                    2, "alarms", uint64(1, "memberID"), enumeration(2, "alarm", "NONE", "NOSPACE", "CORRUPT"))
            .repeated();
    private static final Field PUT_ON_FAILURE =
            message(3, "failure", message(2, "request_put", KEY)).repeated();

    private static final Map<String, Method> METHODS = Map.of(
            // No such method exists, so the server responds without touching Raft or the database.
            EtcdApi.CONNECT.path(),
            new Method("Maintenance/ConnectionTest", EMPTY, EMPTY),
            EtcdApi.MEMBERS.path(),
            new Method("Cluster/MemberList", EMPTY, MessageType.of(HEADER, MEMBERS)),
            EtcdApi.READ.path(),
            new Method("KV/Range", MessageType.of(KEY, bool(9, "count_only")), MessageType.of(HEADER)),
            EtcdApi.STATUS.path(),
            new Method(
                    "Maintenance/Status",
                    EMPTY,
                    MessageType.of(HEADER, string(8, "errors").repeated(), bool(10, "isLearner"))),
            EtcdApi.ALARMS.path(),
            new Method(
                    "Maintenance/Alarm",
                    MessageType.of(enumeration(1, "action", "GET")),
                    MessageType.of(HEADER, ALARMS)),
            "v3/kv/txn",
            new Method("KV/Txn", MessageType.of(PUT_ON_FAILURE), MessageType.of(HEADER, bool(2, "succeeded"))),
            "v3/auth/authenticate",
            new Method(
                    "Auth/Authenticate",
                    MessageType.of(string(1, "name"), string(2, "password")),
                    MessageType.of(string(2, "token"))));

    @Override
    public boolean supports(String path) {
        return METHODS.containsKey(relative(path));
    }

    @Override
    public Call encode(String path, @Nullable String json) {
        Method method = method(path);
        // Like /health, the read then fails at once on a member without a leader.
        Map<String, String> metadata = path.equals(EtcdApi.READ.path()) ? Map.of("hasleader", "true") : Map.of();
        try {
            ByteString encoded = method.request().encode(JSON.readTree(json == null ? "{}" : json));
            return new Call("/etcdserverpb." + method.name(), metadata, Buffer.buffer(encoded.toByteArray()));
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException("the request body is not JSON", malformed);
        }
    }

    @Override
    public @Nullable String decode(String path, Buffer message) {
        try {
            return method(path)
                    .response()
                    .decode(ByteString.copyFrom(message.getBytes()))
                    .toString();
        } catch (IOException malformed) {
            return null;
        }
    }

    private static Method method(String path) {
        Method method = METHODS.get(relative(path));
        if (method == null) {
            throw new IllegalArgumentException(path + " is not supported with grpc-port");
        }
        return method;
    }

    private static String relative(String path) {
        return path.startsWith("/") ? path.substring(1) : path;
    }
}
