package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.definition.LinkRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the link gauges of members by the traffic between them.
 *
 * <p>A leader sends to everybody all the time, and so does who looks for one; followers have nothing to say to one another. So a link is
 * silent when one of its ends has called for long enough and neither has heard the other since. While one still hears the other, only
 * the direction in which messages are sent and never received is down, and only at its receiving end: a member that sends nothing has
 * stalled, which is no fault of the network. A link that was silent stays down until the leader and the follower each receive from the
 * other again, because the two directions of a connection recover separately.
 *
 * <p>A link that a gauge shows as down is up once it has carried messages both ways.
 *
 * <p>If a member shows no page, its leader's page decides. A member that the leader no longer hears has lost its leader and calls every peer,
 * unless it is frozen or gone. A peer that has not heard it since then has no link to it either. While no leader is visible, a
 * member that campaigns has no link to the peers that do not reply.
 *
 * @param rule where pages say what has come from whom
 * @param members what is remembered of the cluster's members, as it changes
 * @param patience how long nothing must have come; longer than an election takes, and than the time between two looks
 */
record SilentLinks(LinkRule.Heard rule, Collection<MemberMemory> members, Duration patience) {

    /** Corrects the links of a member after a scrape, and returns the change in the number that are up. */
    int correct(MemberMemory member, String identity, PageIndex page, Signals.Builder signals, Instant at) {
        member.hearing.observe(rule, identity, page, signals, at.minus(patience), at);
        return member.peers.correct((peer, reportedUp) -> {
            if (reportedUp) {
                member.gauges.reset(peer);
            } else if (!worksDespiteGauge(member, peer, at)) {
                return false;
            }
            boolean down = isDown(member.hearing, peer, at);
            if (down) {
                member.gauges.failed(peer, at);
            }
            return !down;
        });
    }

    private boolean worksDespiteGauge(MemberMemory member, String peer, Instant now) {
        // The first scrapes after the gauge dropped can still count messages from before.
        Instant dropped = member.gauges.down(peer, now).plus(patience.dividedBy(2));
        Instant longAgo = now.minus(patience);
        Hearing own = member.hearing;
        Hearing other = find(peer);
        if (other == null) {
            return false;
        }
        if (own.hears(other, dropped) && other.hears(own, dropped)) {
            member.gauges.markStale(peer);
        }
        if (member.gauges.areSuspect(now) && own.lastHeard(peer).equals(now) && other.hears(own, longAgo)) {
            return true;
        }
        boolean receives = own.hears(other, longAgo);
        return member.gauges.isStale(peer)
                ? receives || other.tellsSince(longAgo)
                : receives && other.tellsSince(longAgo) && other.awaitsReplyFrom(own);
    }

    private boolean isDown(Hearing member, String peer, Instant now) {
        Instant longAgo = now.minus(patience);
        Hearing other = find(peer);
        if (isSilent(member, peer, now)
                || (other != null
                        && other.tellsSince(longAgo)
                        && member.tellsSince(longAgo)
                        && member.missedFrom(other).compareTo(patience) >= 0)) {
            member.markSilent(peer);
            return true;
        }
        return other != null
                && other.tellsSince(longAgo)
                && (member.awaitsReplyFrom(other) || (other.awaitsReplyFrom(member) && !member.hears(other, longAgo)));
    }

    private boolean isSilent(Hearing member, String peer, Instant now) {
        Instant longAgo = now.minus(patience);
        if (!member.tellsSince(longAgo)) {
            return false;
        }
        Hearing other = find(peer);
        if (other != null && other.tellsSince(longAgo)) {
            Instant calledSince = Instants.earlier(callsSince(member, longAgo), callsSince(other, longAgo));
            Instant silentSince = Instants.later(member.silentSince(other), other.silentSince(member));
            return !Instants.later(calledSince, silentSince).isAfter(longAgo);
        }
        Hearing caller = member.leads() ? member : Objects.requireNonNullElse(leader(longAgo), member);
        Instant lost = Instants.later(caller.callsSince(), caller.lastHeard(peer));
        return !lost.isAfter(longAgo) && !member.lastHeard(peer).isAfter(lost);
    }

    /** Who says that it leads and hears another one that does stands still, or would have stood down: a disk hangs, say. */
    private Instant callsSince(Hearing member, Instant longAgo) {
        if (!member.leads()) {
            return member.callsSince();
        }
        for (MemberMemory each : members) {
            Hearing other = each.hearing;
            if (other != member && other.leads() && member.hears(other, longAgo)) {
                return Instant.MAX;
            }
        }
        return member.callsSince();
    }

    private @Nullable Hearing find(String identity) {
        for (MemberMemory member : members) {
            if (member.hearing.isOf(identity)) {
                return member.hearing;
            }
        }
        return null;
    }

    private @Nullable Hearing leader(Instant longAgo) {
        for (MemberMemory member : members) {
            if (member.hearing.leads() && member.hearing.tellsSince(longAgo)) {
                return member.hearing;
            }
        }
        return null;
    }
}
