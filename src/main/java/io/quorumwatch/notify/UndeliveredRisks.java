package io.quorumwatch.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the members whose {@code split-brain-risk} no receiver has accepted yet. Chat counts only if no pager is to get it. */
final class UndeliveredRisks {

    private UndeliveredRisks() {}

    /** Returns each as its cluster and name. */
    static Set<List<String>> of(Receivers receivers) {
        Map<List<String>, Boolean> byPagers = new HashMap<>();
        Map<List<String>, Boolean> accepted = new HashMap<>();
        receivers.forEach((receiver, sender) -> sender.table().all().stream()
                .filter(each -> !each.alert().resolved())
                .forEach(each -> add(each, receiver.role().isPager() ? byPagers : accepted)));
        accepted.putAll(byPagers);
        accepted.values().removeIf(each -> each);
        return Set.copyOf(accepted.keySet());
    }

    private static void add(Delivery delivery, Map<List<String>, Boolean> accepted) {
        delivery.alert().content().conditions().stream()
                .filter(FoldRule::isFormerLeader)
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .forEach(member -> accepted.merge(
                        List.of(delivery.alert().cluster(), member),
                        !delivery.isPending() && !delivery.isUnannounced(),
                        Boolean::logicalOr));
    }
}
