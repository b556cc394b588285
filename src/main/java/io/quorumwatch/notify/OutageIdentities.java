package io.quorumwatch.notify;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The identity of each cluster's latest outage, which all receivers share. */
final class OutageIdentities {

    private record Known(Instant alertStart, OutageIdentity identity) {}

    private final Map<String, Known> byAlias = new HashMap<>();
    private final DeliveryGate gate;
    private final Instant startedAt;

    OutageIdentities(DeliveryGate gate, Instant startedAt) {
        this.gate = gate;
        this.startedAt = startedAt;
    }

    /** Returns the identity that this agent or its fleet has given the outage, and chooses one if neither has. */
    OutageIdentity identify(String alias, String cluster, Outage outage) {
        Known known = byAlias.get(alias);
        OutageIdentity identity = known != null && known.alertStart().equals(outage.alertStart())
                ? known.identity()
                : gate.identityOf(cluster, outage);
        if (identity == null) {
            Instant earlierUntil = Instants.later(known == null ? null : known.alertStart(), startedAt);
            identity = OutageIdentity.choose(outage, earlierUntil);
        }
        remember(alias, cluster, outage, identity);
        return identity;
    }

    /** Keeps the identity of an outage alert that an earlier run has left open, unless this run has reported another outage. */
    void restore(Alert open) {
        Outage outage = Outage.of(open.content());
        if (!open.outage() || outage == null) {
            return;
        }
        Known known = byAlias.get(open.alias());
        OutageIdentity identity = OutageIdentity.sentAs(outage, open.outageStart());
        // The legacy time at one receiver can equal a rounded time by chance.
        if (known == null
                || (identity == OutageIdentity.LEGACY && known.alertStart().equals(outage.alertStart()))) {
            remember(open.alias(), open.cluster(), outage, identity);
        }
    }

    /** Forgets the clusters that are gone. */
    void retain(Predicate<String> aliases) {
        byAlias.keySet().removeIf(aliases.negate());
    }

    private void remember(String alias, String cluster, Outage outage, OutageIdentity identity) {
        byAlias.put(alias, new Known(outage.alertStart(), identity));
        gate.shareIdentity(cluster, outage, identity);
    }
}
