package io.quorumwatch.lab.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The pods of a watched cluster.
 *
 * @param example the chart's example values that watch them
 * @param cluster its name in that example
 * @param name of the StatefulSet
 */
record Members(String example, String cluster, String namespace, String name, String manifest) {

    static final String FILES = "src/test/resources/kubernetes/lab";

    /** Pod settings that prefer the second node. */
    static final String ON_SECOND = """
                  tolerations:
                    - {key: second, operator: Exists}
                    - {key: node.kubernetes.io/unreachable, effect: NoExecute, operator: Exists, tolerationSeconds: 5}
                  affinity:
                    nodeAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [second]}]}}
            """;

    private static final String CONTAINERS = "      containers:\n";

    static Members etcd(String namespace) {
        return new Members("etcd-statefulset", "kv", namespace, "etcd", read("etcd"));
    }

    static Members etcdDeployments(String namespace) {
        String manifest = IntStream.range(0, 3)
                .mapToObj(index -> read("etcd-deployment").replace("MEMBER", "etcd-" + index))
                .collect(Collectors.joining());
        return new Members("etcd-statefulset", "kv", namespace, "etcd", manifest);
    }

    static String read(String file) {
        try {
            return Files.readString(Path.of(FILES, file + ".yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String pod(int index) {
        return name + "-" + index;
    }

    Members with(String text, String replacement) {
        Scenario.require(manifest.contains(text), "the manifest lacks " + text);
        return new Members(example, cluster, namespace, name, manifest.replace(text, replacement));
    }

    Members withPodSettings(String lines) {
        return with(CONTAINERS, lines + CONTAINERS);
    }

    Members withFirstContainer(String container) {
        return with(CONTAINERS, CONTAINERS + "        - " + container + "\n");
    }

    /** It does not change the number of replicas. */
    Members withFiveVoters() {
        return with(
                "--initial-cluster=",
                "--initial-cluster=etcd-3=http://etcd-3.$(DOMAIN):2380,etcd-4=http://etcd-4.$(DOMAIN):2380,");
    }

    /** With etcd that is ready whenever it runs, only the guard can hold a rollout. */
    Members alwaysReady() {
        return with("/readyz", "/livez");
    }

    /** A revision of etcd that runs, but neither reaches its peers nor can be reached by them. */
    Members neverJoining() {
        String peers = IntStream.range(0, 3)
                .mapToObj(index -> pod(index) + ".etcd-headless." + namespace + ".svc.cluster.local")
                .collect(Collectors.joining(", "));
        return with("0.0.0.0:2380", "0.0.0.0:2390")
                .withPodSettings("      hostAliases: [{ip: 127.0.0.1, hostnames: [" + peers + "]}]\n");
    }
}
