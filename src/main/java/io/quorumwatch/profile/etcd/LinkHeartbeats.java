package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.etcd.HeartbeatRate.Shortfall;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.state.link.UnheardPeers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the links of one cluster by their heartbeats, which are all that two followers send each other.
 *
 * <p>A member reports one sum for all its peers, so a window counts only if no member started, stopped, joined or left in it. It ends no
 * later than the oldest of the members' latest scrapes, because a restart shows only in the next scrape of its member.
 *
 * <p>etcd can also report a repaired link as down. If both ends hear all their peers, the link counts as working.
 */
final class LinkHeartbeats {

    /** 1 on a leader, unless heartbeats show the state of every link. */
    static final String UNPROVEN = "follower-links-unproven";

    /** How many peers a member has not heard for {@link #LASTING}, beyond its links that are down. */
    private static final String UNHEARD = "peers-unheard";

    /** A shorter shortfall accompanies many other faults, and would only distract from their cause. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    /** The scrapes of one round end about this close together. */
    private static final Duration ROUND = Duration.ofSeconds(1);

    /** How long a finding waits for the next window, so that another member's restart does not end it. */
    private static final Duration FINDINGS_LAST = Duration.ofMinutes(1);

    private static final Duration MISSED_SCRAPES = Duration.ofSeconds(4);

    /** A reading with corrected links and signals, and what its status must add. */
    record Result(MemberReading reading, UnheardPeers unheard) {}

    private final Map<String, HeartbeatReceiver> members = new TreeMap<>();
    private final Duration interval;
    private @Nullable HeartbeatFindings findings;
    private Instant evaluatedUntil = Instant.MIN;
    private Instant foundAt = Instant.MIN;
    private boolean changed;
    private boolean slowed;

    LinkHeartbeats(Duration interval) {
        this.interval = interval;
    }

    Result update(MemberReading reading, PageIndex page) {
        Instant now = reading.answeredAt();
        Instant overdue = now.minus(interval).minus(MISSED_SCRAPES);
        if (members.values()
                .removeIf(each -> each.scrapedAt().isBefore(overdue)
                        || (each.name.equals(reading.member())
                                && (reading.restarted() || !each.id.equals(reading.identity()))))) {
            startOver();
        }
        HeartbeatReceiver member = members.get(reading.member());
        if (member == null) {
            member = HeartbeatReceiver.of(reading, page);
            if (member == null || members.values().stream().anyMatch(each -> each.id.equals(reading.identity()))) {
                return result(reading, reading.links(), UnheardPeers.NONE, false, false);
            }
            members.put(member.name, member);
            startOver();
        }
        updatePeers(member, reading.links());
        member.observe(reading, page);
        evaluate(now);
        return correct(member, reading);
    }

    void failed(Look scrape) {
        if (scrape.failure() != null
                && scrape.failure().provesProcessGone()
                && members.remove(scrape.member().name()) != null) {
            startOver();
        }
    }

    void keepOnly(Set<String> names) {
        if (members.keySet().retainAll(names)) {
            startOver();
        }
    }

    private void startOver() {
        members.values().forEach(member -> member.rate.startOver());
        evaluatedUntil = Instant.MIN;
        changed = true;
    }

    /** Every running member sends heartbeats. One that is not scraped counts as running while its link is up. */
    private void updatePeers(HeartbeatReceiver member, Map<String, Boolean> links) {
        Set<String> linked = new HashSet<>();
        links.forEach((peer, up) -> {
            if (up) {
                HeartbeatReceiver named = members.get(peer);
                linked.add(named == null ? peer : named.id);
            }
        });
        Set<String> peers = new HashSet<>(linked);
        members.values().forEach(each -> peers.add(each.id));
        peers.remove(member.id);
        member.linked = linked;
        if (!peers.equals(member.peers)) {
            member.peers = peers;
            startOver();
        }
    }

    private void evaluate(Instant now) {
        if (foundAt.isBefore(now.minus(FINDINGS_LAST).minus(interval.multipliedBy(3)))) {
            findings = null;
        }
        Instant until = members.values().stream()
                .map(HeartbeatReceiver::scrapedAt)
                .min(Instant::compareTo)
                .orElse(now);
        if (evaluatedUntil.isAfter(until.minus(interval.dividedBy(2)))) {
            return;
        }
        evaluatedUntil = until;
        Map<String, HeartbeatReceiver> byId = new HashMap<>();
        Map<String, Shortfall> shortfalls = new HashMap<>();
        for (HeartbeatReceiver member : members.values()) {
            Shortfall shortfall = member.rate.measure(
                    until.plus(ROUND),
                    member.peers.size(),
                    members.values().stream().allMatch(member::knowsSizeFrom));
            if (shortfall != null) {
                byId.put(member.id, member);
                shortfalls.put(member.id, shortfall);
            }
        }
        if (shortfalls.size() < members.size()) {
            return;
        }
        boolean allSlow = members.values().stream().allMatch(member -> member.rate.isSlow());
        boolean allFull =
                shortfalls.values().stream().allMatch(each -> Integer.valueOf(0).equals(each.byDefault()));
        slowed = !allFull && (slowed || allSlow);
        findings = new HeartbeatFindings(byId, shortfalls, slowed);
        foundAt = now;
        changed = false;
    }

    private Result correct(HeartbeatReceiver member, MemberReading reading) {
        HeartbeatFindings found = findings;
        if (found == null) {
            return result(reading, reading.links(), UnheardPeers.NONE, false, false);
        }
        List<HeartbeatReceiver> peers =
                members.values().stream().filter(each -> !each.equals(member)).toList();
        Map<String, Boolean> links = new HashMap<>(reading.links());
        for (HeartbeatReceiver peer : peers) {
            if (found.isSilent(member, peer)) {
                links.replace(peer.name, false);
            } else if (member.follows() && peer.follows() && found.hasStaleGauge(member, peer)) {
                // Heartbeats continue while Raft is blocked, so they never speak for a link that should carry its
                // messages.
                links.replace(peer.name, true);
            }
        }
        UnheardPeers unheard = found.of(member, peers);
        Instant since = Instants.since(member.shortSince, unheard.unassigned() > 0, reading.answeredAt());
        member.shortSince = since;
        boolean lasting = since != null && !reading.answeredAt().isBefore(since.plus(LASTING));
        return result(reading, links, unheard, lasting, !changed && found.areComplete());
    }

    private static Result result(
            MemberReading reading, Map<String, Boolean> links, UnheardPeers unheard, boolean lasting, boolean proven) {
        Signals.Builder signals = reading.signals().toBuilder();
        signals.set(UNHEARD, lasting ? unheard.unassigned() : 0);
        signals.set(UNPROVEN, reading.signals().isTrue(Signal.LEADS) && !proven ? 1 : 0);
        if (links.equals(reading.links())) {
            return new Result(reading.with(signals.build()), unheard);
        }
        signals.set(Signal.BONDS, Math.max(0, reading.signals().get(Signal.BONDS) + up(links) - up(reading.links())));
        return new Result(
                new MemberReading(
                        reading.watched(),
                        reading.member(),
                        reading.role(),
                        reading.askedAt(),
                        reading.answeredAt(),
                        null,
                        reading.extra(),
                        reading.restarted(),
                        signals.build(),
                        links,
                        reading.identity(),
                        reading.group(),
                        reading.network(),
                        null,
                        reading.complaint(),
                        reading.status(),
                        null),
                unheard);
    }

    private static long up(Map<String, Boolean> links) {
        return links.values().stream().filter(Boolean::booleanValue).count();
    }
}
