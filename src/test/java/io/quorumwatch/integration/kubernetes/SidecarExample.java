package io.quorumwatch.integration.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The example of an etcd StatefulSet with a sidecar. */
public final class SidecarExample {

    private SidecarExample() {}

    static String manifests() throws IOException {
        return Files.readString(Path.of("conf/kubernetes/etcd-sidecar.yaml"));
    }

    /** Runs one of the sidecar's probes as the kubelet would in that pod, but with the ports of both the agent and etcd replaced by this one. */
    public static boolean passes(String probe, String pod, URI agent) throws IOException {
        List<String> command = KubeTools.find(manifests(), "StatefulSet")
                .findPath(probe)
                .at("/exec/command")
                .valueStream()
                .map(JsonNode::asText)
                .map(argument -> argument.replaceAll("\\b(9745|2379)\\b", "" + agent.getPort()))
                .toList();
        try (ChildProcess process = ChildProcess.start(probe, Path.of("."), Map.of("POD_NAME", pod), command)) {
            return process.awaitEnd(Waiting.LIMIT) == 0;
        }
    }
}
