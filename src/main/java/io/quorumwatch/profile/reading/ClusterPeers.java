package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.Source;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.state.ReportedPeers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes each reading with what only the other members' scrapes can show: the member list, derived links and proven lag. */
final class ClusterPeers {

    /** What a scrape says about the member's peers. Null means that it says nothing. */
    record Result(
            @Nullable Map<String, Boolean> links, @Nullable List<MemberStatus.Peer> members) {}

    private final Profile profile;
    private final PeerNames names;
    private final Map<String, Follower> members = new TreeMap<>();
    private final LeaderLinks links;
    private final LeaderClaims claims;
    private final ProvenLag lag;
    private final NeededMembers needed;
    private final MemberListRows rows;
    private final Duration pollEvery;

    /** The latest member list. It outlasts its leader, because it matters most when there is none. */
    private @Nullable List<MemberStatus.Peer> listed;

    /** The report that had this list, and the first scrape that had its response. */
    private PeerReport listing = PeerReport.NONE;

    private Instant listedAt = Instant.EPOCH;

    private @Nullable Follower lastLeader;
    private double lastTerm = Double.NaN;

    private ClusterPeers(Profile profile, ClusterConfig cluster, PeerNames names, Duration maxAge) {
        this.profile = profile;
        this.names = names;
        rows = new MemberListRows(names);
        needed = new NeededMembers(profile, names);
        Topology topology = profile.catalogue().topology();
        pollEvery = cluster.pollEvery();
        Duration countAge = Stream.of(Signal.FOLLOWERS, Signal.BONDS)
                .flatMap(signal -> profile.signals().getOrDefault(signal, List.of()).stream())
                .map(Source::maxAge)
                .reduce(Duration.ZERO, Duration::plus);
        links = new LeaderLinks(members, this::idOf, topology, ClusterTerms.of(cluster, 0), countAge);
        claims = new LeaderClaims(topology != Topology.EXTERNAL);
        lag = new ProvenLag(maxAge.plus(pollEvery.multipliedBy(6)).plus(cluster.scrapeTimeout()));
    }

    /** Null for a mesh without peers tables or stale sources, whose readings need nothing from each other. */
    static @Nullable ClusterPeers of(Profile profile, ClusterConfig cluster, PeerNames names) {
        Duration maxAge = Stream.concat(
                        Stream.of(profile.signals(), profile.groupSignals())
                                .flatMap(section -> section.values().stream())
                                .flatMap(List::stream)
                                .map(Source::maxAge),
                        profile.json().peers().stream().map(PeerTable::maxAge))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        boolean needed = !maxAge.isZero()
                || !profile.json().peers().isEmpty()
                || profile.catalogue().topology() != Topology.MESH;
        return needed ? new ClusterPeers(profile, cluster, names, maxAge) : null;
    }

    void change(ClusterConfig cluster, List<String> group) {
        needed.change(cluster);
        rows.keepOnly(group);
        members.keySet().retainAll(group);
        group.forEach(name -> members.computeIfAbsent(name, unused -> new Follower()));
        claims.keepOnly(members.keySet());
        if (!members.containsValue(lastLeader)) {
            lastLeader = null;
        }
    }

    /** Forgets everything that has a timestamp. */
    void startOver() {
        members.replaceAll((name, known) -> new Follower());
        claims.keepOnly(Set.of());
        lastLeader = null;
    }

    LeaderClaims claims() {
        return claims;
    }

    /** Whether a member rejects the cluster's credentials because it leads a cluster of its own. That is a reading, not a failure. */
    boolean explainsRejection(Look scrape) {
        PageIndex page = PageIndex.of(profile.json().addTo(Page.EMPTY, scrape.responses()), null);
        return anotherLeads(scrape)
                && profile.namedSignals().stream()
                        .filter(signal -> signal.name().equals(SignalNames.ALONE))
                        .flatMap(signal -> signal.sources().stream())
                        .flatMap(source -> page.samples(source.families().get(0)).stream())
                        .anyMatch(sample -> sample.value() == 1);
    }

    private boolean anotherLeads(Look scrape) {
        Follower own = members.get(scrape.member().name());
        Instant tolerated = scrape.answeredAt().minus(pollEvery.multipliedBy(2));
        return members.values().stream()
                .anyMatch(other ->
                        !other.equals(own) && other.isPresent(tolerated) && other.signals.isTrue(Signal.LEADS));
    }

    void failed(Look scrape) {
        Follower member = members.get(scrape.member().name());
        if (member != null) {
            member.failed(scrape);
        }
    }

    /**
     * Takes in a successful scrape, and adds {@code bonds} and {@link Signals#PROVEN_LAG} to its signals where they are derived.
     *
     * @param staleIndex the member's commit index, if it is not current and therefore not among the signals
     */
    Result read(Look scrape, PageIndex page, Signals.Builder signals, PeerReport.@Nullable Cell staleIndex) {
        String name = scrape.member().name();
        Follower member = members.get(name);
        if (member == null) {
            return new Result(null, null);
        }
        Instant now = scrape.answeredAt();
        if (signals.get(SignalNames.ALONE) == 1
                && (anotherLeads(scrape) || (members.size() > 1 && signals.get(Signal.LEADS) == 0))) {
            signals.set(Signal.IN_GROUP, 0);
            signals.set(Signal.LEADS, 0);
        } else if (signals.get(SignalNames.ALONE) == 1) {
            // It is the whole cluster, as after a forced recovery.
            signals.set(SignalNames.ALONE, 0);
        }
        if (profile.catalogue().topology() == Topology.EXTERNAL && followsFormerLeader(name, signals.build())) {
            signals.set(Signal.HEARS_LEADER, 0);
        }
        if (profile.catalogue().topology() != Topology.MESH && Double.isNaN(signals.get(Signal.FOLLOWERS))) {
            signals.set(Signal.FOLLOWERS, signals.get(Signal.BONDS));
        }
        if (ReportedPeers.areRequired(profile.catalogue()) && Double.isNaN(signals.get(Signal.LEARNER))) {
            // A learner that has failed or is stopping may report no role, and is still a learner.
            signals.set(Signal.LEARNER, member.signals.get(Signal.LEARNER));
        }
        member.scraped(signals.build(), now);
        member.report = PeerReport.of(
                profile.json().peers(), rows, scrape, page, member.signals.isTrue(Signal.LEADS), member.tookOver);
        Follower leader = links.leader(now);
        List<MemberStatus.Peer> own = withLeader(name, member, member.report.members());
        if (own != null && ReportedPeers.areRequired(profile.catalogue())) {
            identifyByName(own);
            own = withLearners(own);
        }
        if (own != null && (listed == null || member.equals(leader))) {
            listed = own;
            listedAt = repeatsListing(member.report) ? listedAt : now;
            listing = member.report;
        }
        if (listed == null && member.signals.isTrue(Signal.LEADS)) {
            signals.set(Signal.MEMBERS_NEEDED, needed.read(member.signals, member.report));
        }
        if (leader != null) {
            signals.set(Signals.PROVEN_LAG, provenLag(scrape, member, leader, staleIndex));
        }
        return new Result(links(name, member, signals, now), own == null ? listed : own);
    }

    /** Each scrape carries the response to a background request until the next one arrives, which may be equal. */
    @SuppressWarnings("ReferenceEquality")
    private boolean repeatsListing(PeerReport report) {
        return report.listResponse() != null && report.listResponse() == listing.listResponse();
    }

    /** Some leaders list only their followers. The leader is not added where it may be listed under an id that we do not know. */
    private @Nullable List<MemberStatus.Peer> withLeader(
            String name, Follower member, @Nullable List<MemberStatus.Peer> list) {
        if (list == null
                || !member.signals.isTrue(Signal.LEADS)
                || member.signals.get(Signal.COMMITTEE_SIZE) <= list.size()) {
            return list;
        }
        Set<String> ids = list.stream().map(MemberStatus.Peer::id).collect(Collectors.toSet());
        boolean comparable = names.identityOf(name) != null
                || members.keySet().stream().map(this::idOf).anyMatch(ids::contains);
        return !comparable || ids.contains(idOf(name))
                ? list
                : Stream.concat(list.stream(), Stream.of(new MemberStatus.Peer(idOf(name), idOf(name), false)))
                        .sorted(Comparator.comparing(MemberStatus.Peer::id))
                        .toList();
    }

    /** A reply needs no id if the member's name is its id. A list that has any configured name shows that this is so. */
    private void identifyByName(List<MemberStatus.Peer> list) {
        if (list.stream().anyMatch(peer -> members.containsKey(peer.id()))) {
            members.forEach((name, member) -> {
                if (names.identityOf(name) == null && !member.signals.equals(Signals.NONE)) {
                    names.told(name, name);
                }
            });
        }
    }

    /** A reply lists only the voters. The learners belong to the cluster too, and must not count as removed when they stop. */
    private List<MemberStatus.Peer> withLearners(List<MemberStatus.Peer> voters) {
        Stream<MemberStatus.Peer> learners = members.entrySet().stream()
                .filter(each -> each.getValue().signals.isTrue(Signal.LEARNER))
                .map(each -> idOf(each.getKey()))
                .filter(id -> voters.stream().noneMatch(voter -> voter.id().equals(id)))
                .map(id -> new MemberStatus.Peer(id, id, true));
        return Stream.concat(voters.stream(), learners).toList();
    }

    /** Followers can stay connected to a leader that has stepped down. Only a higher term shows that they have another. */
    private boolean followsFormerLeader(String name, Signals signals) {
        if (signals.isTrue(Signal.LEADS)) {
            lastLeader = members.get(name);
            lastTerm = signals.get(Signal.TERM);
            return false;
        }
        return lastLeader != null
                && lastLeader.failingSince == null
                && lastLeader.signals.isFalse(Signal.LEADS)
                && signals.get(Signal.TERM) <= lastTerm
                && !passedStandbyLock(lastLeader.signals);
    }

    /** A standby leader begins no term. It has an unwatched successor once it sees a lock that no member holds. */
    private boolean passedStandbyLock(Signals formerLeader) {
        return formerLeader.isTrue(SignalNames.STANDBY_CLUSTER)
                && formerLeader.isTrue(SignalNames.LOCKED)
                && members.values().stream().noneMatch(each -> each.signals.isTrue(SignalNames.HOLDS_LOCK));
    }

    private @Nullable Map<String, Boolean> links(String name, Follower member, Signals.Builder signals, Instant now) {
        Map<String, Boolean> derived;
        if (profile.catalogue().topology() == Topology.MESH) {
            Map<String, Boolean> health = member.report.health();
            health.remove(idOf(name));
            if (health.isEmpty() || profile.links() != null) {
                return null;
            }
            derived = names.byName(health);
        } else {
            derived = lacksPeers(links.leader(now)) ? null : links.of(name, listed, now);
        }
        signals.set(Signal.BONDS, derived == null ? Double.NaN : Collections.frequency(derived.values(), true));
        return derived == null ? Map.of() : derived;
    }

    /** Whether links need the leader's list of peers, and that is missing or has an id that may belong to a member which it seems to lack. */
    private boolean lacksPeers(@Nullable Follower leader) {
        if (leader == null || members.size() < 2 || !ReportedPeers.areRequired(profile.catalogue())) {
            return false;
        }
        Set<String> connected = leader.report.health().keySet();
        boolean hasStranger =
                !members.keySet().stream().map(this::idOf).toList().containsAll(connected);
        boolean hasUnidentified = members.entrySet().stream()
                .anyMatch(each -> !each.getValue().equals(leader)
                        && names.identityOf(each.getKey()) == null
                        && !connected.contains(each.getKey()));
        return !leader.signals.has(ReportedPeers.SIGNAL) || (hasStranger && hasUnidentified);
    }

    /** {@code NaN} if both indexes are current, because the rules compare those themselves. */
    private double provenLag(Look scrape, Follower member, Follower leader, PeerReport.@Nullable Cell staleIndex) {
        double current = member.signals.get(Signal.COMMIT_INDEX);
        PeerReport.Cell index = Double.isNaN(current) ? staleIndex : new PeerReport.Cell(current, scrape.askedAt());
        if (index == null) {
            index = leader.report.index(idOf(scrape.member().name()));
        }
        if (member.equals(leader)) {
            lag.leaderHad(scrape.member().name(), index == null ? Double.NaN : index.value(), scrape.answeredAt());
        }
        if (index == null || (!Double.isNaN(current) && leader.signals.has(Signal.COMMIT_INDEX))) {
            return Double.NaN;
        }
        // A follower's acknowledgement needs time to arrive.
        return member.equals(leader)
                ? 0
                : lag.of(new PeerReport.Cell(index.value(), index.asOf().minus(pollEvery)));
    }

    /** Notes the id among a member's own attributes, and adds those that come from the member list. */
    void complete(Look scrape, Map<String, String> attributes) {
        String name = scrape.member().name();
        if (profile.catalogue().topology() == Topology.EXTERNAL) {
            PeerRows.addressed(profile, scrape)
                    .forEach(peer -> attributes.merge(Plan.REGISTERED, peer.id(), (ids, id) -> ids + "\n" + id));
        }
        rows.rememberId(name, attributes.get("id"));
        String address = listing.addresses().get(idOf(name));
        if (address != null) {
            attributes.putIfAbsent("address", address);
            attributes.putIfAbsent(Plan.LISTED_ADDRESS, address);
        }
        Follower member = members.get(name);
        if (listed != null && member != null && member.signals.isTrue(Signal.LEADS)) {
            attributes.put(Plan.LISTED_AT, listedAt.toString());
        }
    }

    /** Until a member has shown its id, its configured name stands in. */
    private String idOf(String member) {
        return Objects.requireNonNullElse(names.identityOf(member), member);
    }
}
