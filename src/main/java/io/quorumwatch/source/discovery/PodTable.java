package io.quorumwatch.source.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.config.discovery.Pod.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The selected pods as members. While the API server is unavailable they stay, with their addresses but without a state. Pure. */
final class PodTable implements PodSource.Table {

    private static final String ROLE = "quorumwatch.io/role";

    /** Stands in for the address of a pod that has none yet. Such a pod is not contacted, and the domain is reserved. */
    private static final String NO_ADDRESS = "{pod}.invalid";

    private record Entry(Pod pod, Found found) {}

    private final KubernetesConfig config;
    private final TargetReader targets;
    private final SortedMap<String, Entry> pods = new TreeMap<>();

    /** A StatefulSet deletes an evicted pod between two scrapes, so it is reported until its successor has more to show. */
    private final Map<String, Pod> evicted = new HashMap<>();

    /** A pod's lost node is reported until its successor runs, because that may wait for a volume on the node. */
    private final Map<String, Pod.LostNode> lostNodes = new HashMap<>();

    private final StatefulSets sets = new StatefulSets();
    private boolean current;
    private @Nullable DiscoveryProblem failure;

    PodTable(KubernetesConfig config, TargetReader targets) {
        this.config = config;
        this.targets = targets;
    }

    @Override
    public void replace(JsonNode items) {
        pods.keySet().forEach(sets::delete);
        pods.clear();
        items.forEach(item -> {
            boolean unused = update(item, false);
        });
        current = true;
        failure = null;
    }

    /** Returns whether anything that the agent uses has changed. */
    @Override
    public boolean update(JsonNode json, boolean deleted) {
        PodObject pod = new PodObject(json, config.port());
        Pod status = pod.status();
        if (status.state() == State.EVICTED) {
            evicted.keySet().removeIf(name -> evicted.size() > MemberMerge.MOST_MEMBERS);
            evicted.put(pod.name(), status);
        } else if (status.state() != State.STARTING) {
            evicted.remove(pod.name());
        }
        rememberNode(pod.name(), status);
        if (deleted || !pod.mayBeMember()) {
            sets.delete(pod.name());
            return pods.remove(pod.name()) != null;
        }
        // One more than a cluster can have, so that the limit is reported.
        if (pods.size() > MemberMerge.MOST_MEMBERS && !pods.containsKey(pod.name())) {
            return false;
        }
        Entry entry = new Entry(status, member(pod, status));
        sets.update(pod, entry.found());
        return !entry.equals(pods.put(pod.name(), entry));
    }

    private void rememberNode(String name, Pod status) {
        if (status.lostNode() != null) {
            lostNodes.keySet().removeIf(each -> lostNodes.size() > MemberMerge.MOST_MEMBERS);
            lostNodes.put(name, status.lostNode());
        } else if (status.address() != null) {
            lostNodes.remove(name);
        }
    }

    @Override
    public void fail(String error) {
        current = false;
        failure = new DiscoveryProblem(config.pods(), DiscoveryFailure.API_ERROR, error);
    }

    StatefulSets statefulSets() {
        return sets;
    }

    Found found() {
        List<Found> all = sets.lastMembers()
                .orElseGet(() -> Stream.concat(pods.values().stream().map(Entry::found), sets.missingMembers().stream())
                        .toList());
        Stream<DiscoveryProblem> own = current && all.isEmpty()
                ? Stream.of(
                        new DiscoveryProblem(config.pods(), DiscoveryFailure.NO_RECORDS, "no pod matches the selector"))
                : Stream.ofNullable(failure);
        return new Found(
                all.stream().flatMap(each -> each.members().stream()).toList(),
                Stream.concat(own, all.stream().flatMap(each -> each.problems().stream()))
                        .toList());
    }

    /** Also describes a voter that the roster keeps although its pod is gone. */
    Pod pod(String name) {
        return current ? status(name).with(sets.shutdown(name)).on(lostNodes.get(name)) : status(name);
    }

    private Pod status(String name) {
        Entry entry = pods.get(name);
        Pod ended = evicted.get(name);
        if (current && ended != null && (entry == null || entry.pod().isAbsent())) {
            return ended;
        }
        if (entry == null) {
            return new Pod(
                    config.namespace(),
                    null,
                    null,
                    current ? State.DELETED : State.UNKNOWN,
                    "",
                    null,
                    false,
                    null,
                    null);
        }
        Pod last = entry.pod();
        return current
                ? last
                : new Pod(
                        last.namespace(),
                        last.uid(),
                        last.address(),
                        State.UNKNOWN,
                        "",
                        null,
                        last.terminating(),
                        null,
                        null,
                        last.node());
    }

    private Found member(PodObject pod, Pod status) {
        String host = Objects.requireNonNullElse(config.host(), "{svc}.cluster.local");
        if (host.startsWith("{svc}")) {
            String name = pod.dnsName();
            host = name == null ? "{ip}" : host.replace("{svc}", name);
        }
        if (host.equals("{ip}")) {
            // A Deployment's new pod may be a surplus one, so it counts only when it has an address or is stuck.
            boolean expected = !pod.hasEnded()
                    && !pod.isTerminating()
                    && (pod.statefulSet() != null || status.state() == State.PENDING);
            if (status.address() == null && !expected) {
                return Found.NOTHING;
            }
            host = status.address() == null ? NO_ADDRESS : UrlHost.bracketed(status.address());
        }
        Map<String, String> labels = new HashMap<>(Map.of("member", pod.name()));
        Optional.ofNullable(config.scheme()).ifPresent(scheme -> labels.put("__scheme__", scheme));
        Optional.ofNullable(config.path()).ifPresent(path -> labels.put(TargetReader.PATH, path));
        if (!pod.annotation(ROLE).isEmpty()) {
            labels.put("role", pod.annotation(ROLE));
        }
        try {
            if (pod.portNumber().isEmpty()) {
                throw new UnusableException(
                        DiscoveryFailure.BAD_ADDRESS, "no container has a port named " + config.port());
            }
            MemberConfig member = targets.read(host.replace("{pod}", pod.name()) + ":" + pod.portNumber(), labels);
            return new Found(List.of(member), List.of());
        } catch (UnusableException unusable) {
            return Found.NOTHING.despite(unusable.in("pod " + pod.name()));
        }
    }
}
