package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the member that leads a cluster of its own, for systems whose members do not say so. The other leader is the cluster's if it has a
 * majority and led without a break until this one appeared. A leader with another id than the cluster's is not the cluster's for as long as
 * a member with that id runs, however many follow it. In any other case neither is favoured.
 */
public final class SecondLeaders {

    /** The signal that is 1 for such a member. */
    public static final String ALONE = SignalNames.ALONE;

    /** The signal with the number of members that follow this leader, and no other. */
    public static final String FOLLOWERS = "own-followers";

    private static final String CONDITION = "own-cluster";

    /** After a failover, the followers need a moment to move to the new leader. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(5);

    /**
     * What one scrape shows.
     *
     * @param followers {@code NaN} if the member does not lead, or if they cannot be counted
     * @param clusterId null unless a second cluster would have another
     */
    public record Claim(
            boolean leads, double followers, @Nullable String clusterId) {}

    private static final class Member {
        private Claim claim = new Claim(false, Double.NaN, null);
        private Instant respondedAt = Instant.MIN;
        private boolean failing;

        /** Since when it has led without a break; meaningful only while it leads. */
        private Instant leadsSince = Instant.MIN;

        /** When it was last seen without a claim, or stopped. */
        private Instant unclaimedAt = Instant.MIN;

        /** The id that it last reported. A sealed member reports none, but keeps its data. */
        private @Nullable String clusterId;

        private boolean stray;
    }

    private final Map<String, Member> members = new HashMap<>();
    private final long committeeSize;
    private final Duration maxAge;

    /** The id under which a sole leader last had a majority. */
    private @Nullable String clusterId;

    public SecondLeaders(ClusterConfig cluster) {
        committeeSize = cluster.parameters().number("committee-size", 0);
        maxAge = cluster.pollEvery().multipliedBy(3);
        cluster.members().forEach(member -> members.put(member.name(), new Member()));
    }

    /** Records a successful scrape, and returns whether its member leads a cluster of its own. */
    public boolean update(Look scrape, Claim claim, boolean restarted) {
        Instant now = scrape.answeredAt();
        Member member = members.computeIfAbsent(scrape.member().name(), name -> new Member());
        if (restarted || !member.claim.leads() || !isCurrent(member, now)) {
            member.leadsSince = now;
        }
        if (restarted || !claim.leads()) {
            member.unclaimedAt = now;
        }
        member.claim = claim;
        member.respondedAt = now;
        member.failing = false;
        member.clusterId = claim.clusterId() == null ? member.clusterId : claim.clusterId();

        if (claim.leads() && hasForeignId(member, now)) {
            member.stray = true;
            return true;
        }
        if (hasMajority(member) && others(member).allMatch(other -> isKnownNotToLead(other, now))) {
            clusterId = claim.clusterId();
        }
        boolean othersAreGone = others(member).allMatch(other -> other.failing && !isCurrent(other, now));
        member.stray = claim.leads()
                && !hasMajority(member)
                && !othersAreGone
                && (member.stray || others(member).anyMatch(other -> leadsTheCluster(other, member, now)));
        return member.stray;
    }

    /** Records that the member has no data, and so contradicts no leader. */
    public void emptied(Look scrape) {
        members.computeIfAbsent(scrape.member().name(), name -> new Member()).clusterId = null;
    }

    /** Records a failed scrape. */
    public void failed(Look scrape) {
        Member member = members.computeIfAbsent(scrape.member().name(), name -> new Member());
        member.failing = true;
        if (scrape.failure() != null && scrape.failure().provesProcessGone()) {
            member.claim = new Claim(false, Double.NaN, null);
            member.unclaimedAt = scrape.answeredAt();
            member.stray = false;
        }
    }

    /** Continues with what an earlier agent has proven, which cannot be observed again. */
    public void resume(List<Verdict> active) {
        active.stream()
                .filter(verdict -> verdict.condition().equals(CONDITION) && !verdict.recovering())
                .flatMap(verdict -> Stream.ofNullable(members.get(verdict.subject())))
                .forEach(member -> member.stray = true);
    }

    /** Applies a change of the configured members. */
    public void keepOnly(Set<String> names) {
        members.keySet().retainAll(names);
        names.forEach(name -> members.computeIfAbsent(name, added -> new Member()));
    }

    private boolean leadsTheCluster(Member leader, Member rival, Instant now) {
        if (!leader.claim.leads() || leader.stray || !isCurrent(leader, now)) {
            return false;
        }
        // A count that includes the rival, or one of its followers, is outdated.
        boolean countsAddUp = leader.claim.followers() + rival.claim.followers() + 2 <= size();
        return hasMajority(leader)
                && countsAddUp
                && leader.leadsSince.isBefore(rival.unclaimedAt)
                && !leader.respondedAt.isBefore(rival.leadsSince.plus(CONFIRMATION));
    }

    private boolean hasForeignId(Member member, Instant now) {
        String known = clusterId;
        return known != null
                && member.claim.clusterId() != null
                && !known.equals(member.claim.clusterId())
                && others(member).anyMatch(other -> known.equals(other.clusterId) && isCurrent(other, now));
    }

    private boolean isKnownNotToLead(Member member, Instant now) {
        return isCurrent(member, now) ? !member.claim.leads() : member.failing;
    }

    private boolean hasMajority(Member member) {
        return member.claim.leads() && 2 * (member.claim.followers() + 1) > size();
    }

    private long size() {
        return Math.max(committeeSize, members.size());
    }

    private boolean isCurrent(Member member, Instant now) {
        return member.respondedAt.isAfter(now.minus(maxAge));
    }

    private Stream<Member> others(Member member) {
        return members.values().stream().filter(other -> !other.equals(member));
    }
}
