package io.quorumwatch.notify;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.state.host.LostHost;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the message about a lost host that stands for one cluster's incident at one receiver, and limits for how long it does. */
final class HostFold {

    /** A slower receiver gets both pages. */
    private static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(1);

    private final DeliveryContext shared;
    private final AcceptedCauses accepted;

    /** When the cluster's host was last lost. */
    private long hostLostNanos;

    /** When another alert last stood for the incident. */
    private long namedNanos;

    /** When it began to wait for the confirmation of another page. */
    private @Nullable Long waitingSinceNanos;

    HostFold(DeliveryContext shared, AcceptedCauses accepted) {
        this.shared = shared;
        this.accepted = accepted;
        hostLostNanos = shared.nanos();
    }

    /** Returns whether the cluster has a member on a lost host, and records the time if it has. */
    boolean observeHost(String cluster) {
        boolean lost = shared.causes().lostHostOf(cluster) != null;
        if (lost) {
            hostLostNanos = shared.nanos();
        }
        return lost;
    }

    /**
     * Returns the lost host whose message stands for this one, or null. As after a store, a cluster has two minutes to return after its host.
     * Members return one after the other, so one that responds again also gets a moment after the end of that message's alert.
     *
     * @param own the cluster's alert for on-call, if the receiver has one
     * @param foldedInto the host that it is folded into, also from before a restart
     * @param foldedHere whether this process has folded it
     */
    @Nullable
    String hostStandingFor(FoldRule rule, @Nullable Delivery own, @Nullable String foldedInto, boolean foldedHere) {
        String cluster = rule.plan().watched();
        long nanos = shared.nanos();
        Statement kind = rule.needsFence() ? Statement.FENCES : Statement.LOST_HOST;
        // An alert that has reported the host yields only to a page, so that no two stand for each other.
        boolean leads = own != null && own.opened && HostNote.reportedBy(own.alert) != null;
        HostNote lost = shared.causes().lostHostOf(cluster);
        if (nanos - hostLostNanos >= Stores.RETURN_WITHIN.toNanos() || (lost != null && rule.hasLaterSymptom(lost))) {
            return null;
        }
        Optional<String> host = accepted.naming(cluster, kind, foldedInto != null)
                .filter(each -> !leads || accepted.hasPage(each.delivery()))
                .filter(each -> rule.foldsInto(each.note(), each.delivery().alert))
                .map(each -> each.note().host())
                .findFirst();
        if (host.isPresent()) {
            namedNanos = nanos;
            return host.get();
        }
        boolean returning = foldedHere && rule.allRespond() && nanos - namedNanos < LostHost.TOGETHER.toNanos();
        return returning ? foldedInto : null;
    }

    /** The primaries of a lost host are replaced at about the same time, so the second page would overtake the confirmation of the first. */
    boolean awaitsConfirmation(FoldRule rule) {
        if (accepted.beingConfirmed(rule.plan().watched())
                .noneMatch(each -> rule.foldsInto(each.note(), each.delivery().alert))) {
            return false;
        }
        long since = Objects.requireNonNullElse(waitingSinceNanos, shared.nanos());
        waitingSinceNanos = since;
        return shared.nanos() - since < CONFIRMED_WITHIN.toNanos();
    }
}
