package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.guard.Situation.Member;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.restart.Contribution;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volume claims that are being deleted. Kubernetes keeps such a claim until its pod is gone, so removing the pod can erase the member's data.
 *
 * @param byPod the names of those claims; a pod without any has no entry
 */
record VolumeClaims(Map<String, List<String>> byPod) {

    static final String REASON = "claim-deleted";

    /** Reads the claims of the other members only if one of the pod's own is being deleted. */
    static Future<VolumeClaims> read(
            KubernetesObjects api, String namespace, PodObject pod, Collection<PodObject> members) {
        List<PodObject> others =
                members.stream().filter(each -> !each.name().equals(pod.name())).toList();
        return deleted(api, namespace, pod, members).compose(own -> {
            if (own.isEmpty()) {
                return Future.succeededFuture(new VolumeClaims(Map.of()));
            }
            Map<String, List<String>> found = new HashMap<>(Map.of(pod.name(), own));
            List<Future<List<String>>> reads = others.stream()
                    .map(other -> deleted(api, namespace, other, members))
                    .toList();
            return Future.all(reads).map(all -> {
                for (int i = 0; i < others.size(); i++) {
                    found.put(others.get(i).name(), reads.get(i).result());
                }
                found.values().removeIf(List::isEmpty);
                return new VolumeClaims(found);
            });
        });
    }

    /** A claim that the role may not read counts as kept, so that such a role holds no rollout. Any other failure leaves the guard unsure. */
    private static Future<List<String>> deleted(
            KubernetesObjects api, String namespace, PodObject pod, Collection<PodObject> members) {
        // Only a scheduled pod keeps its claim from being deleted.
        if (pod.json().at("/spec/nodeName").asText().isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        List<Future<JsonNode>> claims = dataClaims(pod, members).stream()
                .map(name -> api.find("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims/" + name)
                        .recover(failure -> failure instanceof KubernetesObjects.Forbidden
                                ? Future.succeededFuture(MissingNode.getInstance())
                                : Future.failedFuture(failure)))
                .toList();
        return Future.all(claims)
                .map(all -> claims.stream()
                        .map(Future::result)
                        .filter(Workload::isBeingDeleted)
                        .map(claim -> claim.at("/metadata/name").asText())
                        .toList());
    }

    /** A claim that several members mount, as for backups, holds their data only if they have no other. */
    private static List<String> dataClaims(PodObject pod, Collection<PodObject> members) {
        Set<String> ofOthers = members.stream()
                .filter(other -> !other.name().equals(pod.name()))
                .flatMap(VolumeClaims::claims)
                .collect(Collectors.toSet());
        List<String> own = claims(pod).filter(name -> !ofOthers.contains(name)).toList();
        return own.isEmpty() ? claims(pod).toList() : own;
    }

    private static Stream<String> claims(PodObject pod) {
        return JsonStreams.values(pod.json().at("/spec/volumes"))
                .map(volume -> volume.at("/persistentVolumeClaim/claimName").asText())
                .filter(name -> name.matches(Workload.NAME));
    }

    /** An approval that erases a volume stands only while a majority serves from volumes that stay, as when one is replaced on purpose. */
    Decision review(Decision approval, Member pod, Situation situation) {
        List<String> own = byPod.get(pod.name());
        if (own == null) {
            return approval;
        }
        String loss = "Its volume claim " + String.join(", ", own)
                + " is being deleted, so removing the pod can erase its data.";
        boolean hasVoters = situation.members().stream().anyMatch(Member::voter);
        long copies = situation.members().stream()
                .filter(each -> (each.voter() || !hasVoters) && !byPod.containsKey(each.name()))
                .filter(each -> each.kind() == Contribution.Kind.SERVES && each.phase() == PodState.Phase.RUNNING)
                .count();
        int needed = Math.max(1, situation.advice().majority());
        if (copies >= needed) {
            return new Decision(
                    approval.kind(),
                    approval.reason(),
                    Stream.concat(approval.messages().stream(), Stream.of(loss)).toList());
        }
        return Decision.refuse(
                REASON,
                loss + " Members that serve and keep their claims: " + copies + " of the " + needed
                        + " needed. Back the data up, and set the reclaim policy of the volume to Retain, before you override.");
    }
}
