package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.definition.LinkRule;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** When one member last heard its peers, as its pages tell, and whether it gave them reason to answer. */
final class Hearing {

    /** What has come from a peer, and when a page first said so. */
    private record Heard(double amount, Instant at) {}

    private final Map<String, Heard> heard = new HashMap<>();
    /** The peers whose link was found silent, and from which nothing has been received since. */
    private final Set<String> unanswered = new HashSet<>();

    private final Map<String, SentTraffic> sent = new HashMap<>();

    private @Nullable String identity;
    private Instant pageAt = Instant.MIN;
    private Instant watchedSince = Instant.MIN;
    private boolean tells;
    private boolean leads;
    private @Nullable Instant callsSince;

    /**
     * Takes in a page of the member that has this identity.
     *
     * @param longAgo a page before this time says nothing of now
     */
    void observe(
            LinkRule.Heard rule, String own, PageIndex page, Signals.Builder signals, Instant longAgo, Instant at) {
        identity = own;
        if (pageAt.isBefore(longAgo)) {
            watchedSince = at;
            sent.clear();
        }
        pageAt = at;
        tells = false;
        for (Sample sample : page.samples(rule.family())) {
            String peer = sample.labels().get(rule.peer());
            if (peer != null) {
                tells = true;
                hear(Peers.canonical(peer), sample.value(), at);
            }
        }
        if (rule.sent() != null) {
            observeSent(rule.sent(), page, Duration.between(longAgo, at).dividedBy(2), at);
        }
        leads = signals.get(Signal.LEADS) == 1;
        boolean campaigns = signals.get(Signal.HEARS_LEADER) == 0 && signals.get(Signal.LEARNER) != 1;
        if (!leads && !campaigns) {
            callsSince = null;
        } else if (callsSince == null) {
            callsSince = at;
        }
    }

    private void observeSent(LinkRule.Sent rule, PageIndex page, Duration window, Instant at) {
        for (Sample sample : page.samples(rule.family())) {
            String peer = sample.labels().get(rule.peer());
            if (peer == null) {
                continue;
            }
            SentTraffic traffic = sent.get(Peers.canonical(peer));
            if (traffic != null) {
                traffic.observe(sample.value(), rule.idleRate(), window, at);
            } else if (sent.size() < Peers.MOST_PEERS) {
                sent.put(Peers.canonical(peer), new SentTraffic(sample.value(), at));
            }
        }
    }

    private void hear(String peer, double amount, Instant at) {
        Heard before = heard.get(peer);
        if (before == null ? heard.size() < Peers.MOST_PEERS : before.amount() != amount) {
            heard.put(peer, new Heard(amount, at));
            unanswered.remove(peer);
        }
    }

    /** Begins anew: the process did, or the time. */
    void forget() {
        heard.clear();
        unanswered.clear();
        sent.clear();
        identity = null;
        pageAt = Instant.MIN;
        tells = false;
        leads = false;
        callsSince = null;
    }

    void markSilent(String peer) {
        if (unanswered.size() < Peers.MOST_PEERS) {
            unanswered.add(peer);
        }
    }

    /** Whether it needs messages from the other, as its leader, follower or rival candidate, and has had none since their link was silent. */
    boolean awaitsReplyFrom(Hearing other) {
        return (leads || (callsSince != null && other.callsSince != null))
                && other.identity != null
                && unanswered.contains(other.identity);
    }

    /** For how long the sender has been sending messages of which this member has received none. */
    Duration missedFrom(Hearing sender) {
        SentTraffic traffic = sender.sent.get(identity);
        return traffic == null ? Duration.ZERO : traffic.busyBetween(silentSince(sender), pageAt);
    }

    boolean isOf(String peer) {
        return peer.equals(identity);
    }

    /** Whether its last page says what has come from whom, and is not from before this time. */
    boolean tellsSince(Instant time) {
        return tells && !pageAt.isBefore(time);
    }

    boolean leads() {
        return leads;
    }

    /** Since when it has sent to everybody without a break, as a leader or in search of one; {@link Instant#MAX} when it does not. */
    Instant callsSince() {
        return callsSince == null ? Instant.MAX : callsSince;
    }

    /** When it last heard the peer; {@link Instant#MIN} for never. */
    Instant lastHeard(String peer) {
        Heard last = heard.get(peer);
        return last == null ? Instant.MIN : last.at();
    }

    /** Whether it has heard the other one since this time. */
    boolean hears(Hearing other, Instant since) {
        return other.identity != null && lastHeard(other.identity).isAfter(since);
    }

    /** Since when this one could have heard the other, and has not. */
    Instant silentSince(Hearing other) {
        return other.identity == null ? watchedSince : Instants.later(watchedSince, lastHeard(other.identity));
    }
}
