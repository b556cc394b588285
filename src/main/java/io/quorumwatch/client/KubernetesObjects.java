package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import java.io.IOException;

/** Reads the current objects of a Kubernetes cluster. */
public interface KubernetesObjects {

    /** The agent's role does not allow the request, so a retry would not help. */
    final class Forbidden extends IOException {

        private static final long serialVersionUID = 1;

        public Forbidden(String message) {
            super(message);
        }
    }

    /** Returns an object, or a missing node if it does not exist. */
    Future<JsonNode> find(String path);

    default Future<JsonNode> statefulSet(String namespace, String name) {
        return find("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name);
    }

    /** Lists the selected pods. */
    Future<JsonNode> pods();
}
