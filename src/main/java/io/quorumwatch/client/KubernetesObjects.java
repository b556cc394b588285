package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;

/** Reads the current objects of a Kubernetes cluster. */
public interface KubernetesObjects {

    /** Returns an object, or a missing node if it does not exist. */
    Future<JsonNode> find(String path);

    default Future<JsonNode> statefulSet(String namespace, String name) {
        return find("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name);
    }

    /** Lists the selected pods. */
    Future<JsonNode> pods();
}
