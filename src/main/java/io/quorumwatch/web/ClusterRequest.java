package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** A request for details that only an agent that watches the cluster has. */
record ClusterRequest(String cluster, Part part, MultiMap query) {

    static final String TOPIC = "http.cluster";

    /** The resources of a cluster. Their names are sent between agents. */
    enum Part {
        STATE(""),
        ROUNDS("/rounds"),
        CHARTS("/charts"),
        MESSAGES("/messages"),
        COMPONENTS("/components"),
        RESTART_ADVICE("/safe-to-restart"),
        RECOVERY("/recovery"),
        /** The only one that changes something, so it is never served by GET. */
        RESERVATION("/reservations/:member");

        final String path;

        Part(String suffix) {
            path = "/api/v1/clusters/:cluster" + suffix;
        }
    }

    boolean pretty() {
        return query.contains("pretty");
    }

    Buffer encode() {
        JsonObject parameters = new JsonObject();
        query.names().forEach(name -> parameters.put(name, query.getAll(name)));
        return PrivateJson.toBuffer(JsonObject.of("cluster", cluster, "part", part.name(), "query", parameters));
    }

    static ClusterRequest decode(Buffer encoded) {
        JsonObject json = PrivateJson.object(encoded);
        JsonObject parameters = json.getJsonObject("query");
        MultiMap query = MultiMap.caseInsensitiveMultiMap();
        for (String name : parameters.fieldNames()) {
            parameters.getJsonArray(name).forEach(value -> query.add(name, value.toString()));
        }
        return new ClusterRequest(json.getString("cluster"), Part.valueOf(json.getString("part")), query);
    }

    static Buffer encodeResponse(Answer response) {
        return Buffer.buffer().appendInt(response.status()).appendBuffer(response.body());
    }

    static Answer decodeResponse(Buffer encoded) {
        return Answer.json(encoded.getInt(0), encoded.getBuffer(Integer.BYTES, encoded.length()));
    }
}
