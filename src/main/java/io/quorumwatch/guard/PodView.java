package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.source.discovery.PodSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The pods of one cluster, as a watch reports them. All reviews share it, so a large drain adds no load on the API server. */
final class PodView implements PodSource.Table {

    private static final int MAX_PODS = 1_000;

    private final String port;
    private final Consumer<PodObject> deletions;
    private final Map<String, PodObject> pods = new TreeMap<>();
    private @Nullable String error = "the pods have not been listed yet";

    /** The consumer gets each pod whose deletion begins, as it was before. */
    PodView(String port, Consumer<PodObject> deletions) {
        this.port = port;
        this.deletions = deletions;
    }

    @Override
    public void replace(JsonNode items) {
        pods.clear();
        error = null;
        items.forEach(item -> {
            boolean unused = update(item, false);
        });
    }

    @Override
    public boolean update(JsonNode json, boolean deleted) {
        PodObject pod = new PodObject(json, port);
        PodObject before = pods.remove(pod.name());
        if (before != null && !before.isTerminating() && (deleted || pod.isTerminating())) {
            deletions.accept(before);
        }
        if (!deleted && pod.mayBeMember()) {
            if (pods.size() >= MAX_PODS) {
                // This ends the watch, so the pods are listed again until they fit.
                throw new IllegalStateException("discover.kubernetes.selector matches more than " + MAX_PODS
                        + " pods; select only the cluster's members");
            }
            pods.put(pod.name(), pod);
        }
        return false;
    }

    @Override
    public void fail(String why) {
        error = "cannot watch the pods (" + why + ")";
    }

    /** Why the view may be out of date. */
    Optional<String> error() {
        return Optional.ofNullable(error);
    }

    Optional<PodObject> pod(String name) {
        return Optional.ofNullable(pods.get(name));
    }

    Collection<PodObject> pods() {
        return pods.values();
    }
}
