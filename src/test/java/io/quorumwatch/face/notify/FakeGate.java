package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A gate with scripted decisions, by incident ID. */
final class FakeGate implements DeliveryGate {

    static final String FOREIGN_CLUSTER = "elsewhere";

    final Map<String, Decision> decisions = new ConcurrentHashMap<>();
    final List<Incident> delivered = new CopyOnWriteArrayList<>();
    final List<Incident> deliveredElsewhere = new CopyOnWriteArrayList<>();
    volatile boolean current = true;

    @Override
    public boolean handles(String cluster) {
        return !cluster.equals(FOREIGN_CLUSTER);
    }

    @Override
    public boolean isCurrent() {
        return current;
    }

    @Override
    public Decision decide(String receiver, Incident change) {
        return deliveredElsewhere.contains(change) ? Decision.SKIP : decisions.getOrDefault(change.id(), Decision.SEND);
    }

    @Override
    public void delivered(String receiver, Incident change) {
        delivered.add(change);
    }
}
