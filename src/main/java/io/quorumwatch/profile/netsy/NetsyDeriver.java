package io.quorumwatch.profile.netsy;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.profile.reading.SecondLeaders;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The derivations for Netsy: whether a page is of the cluster at all, who has what is written, and whether a Primary is sought.
 *
 * <p>A page of another cluster counts as one of a node that has not joined: else its Primary would be a second one of ours.
 */
public final class NetsyDeriver implements Deriver {

    /** Families that are read beyond those that the profile names. */
    public static final List<String> FAMILIES = Stream.concat(NetsyPage.FAMILIES.stream(), SlowStages.FAMILIES.stream())
            .distinct()
            .toList();

    private static final String REGISTERED = "netsy_elector_registered_nodes";

    private final @Nullable String configuredId;
    private final ReplicationStreams streams;
    private final SecondLeaders secondLeaders;

    /** What each node's last page calls its cluster. */
    private final Map<String, String> clusterIds = new HashMap<>();

    private final Map<String, StorageErrors> storageErrors = new HashMap<>();
    private final Map<String, Rebuilds> rebuilds = new HashMap<>();
    private final Map<String, Flushes> flushes = new HashMap<>();
    private final Map<String, StoredWrites> storedWrites = new HashMap<>();
    private final Map<String, SlowStages> stages = new HashMap<>();
    private final StorageGap storageGap = new StorageGap();
    private final StorageGap possibleGap = new StorageGap();
    private final int configuredSize;
    private int memberCount;
    private @Nullable String learnedId;

    public NetsyDeriver(Profile profile, ClusterConfig cluster) {
        configuredId = cluster.parameters().text("cluster-id");
        configuredSize = (int) cluster.parameters().number("committee-size", 0);
        memberCount = cluster.members().size();
        secondLeaders = new SecondLeaders(cluster);
        streams = new ReplicationStreams(
                cluster.pollEvery(), cluster.parameters().duration("election-timeout", Duration.ZERO));
    }

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        String member = look.member().name();
        Instant now = look.answeredAt();
        NetsyPage said = NetsyPage.of(page, now);
        if (restarted) {
            storageErrors.remove(member);
            rebuildsOf(member).restarted();
            stages.remove(member);
            flushes.remove(member);
            storedWrites.remove(member);
            storageGap.restarted(member);
            possibleGap.restarted(member);
        }
        if (!isOurs(member, said.clusterId())) {
            streams.forget(member);
            return Derivation.foreign(said.clusterId());
        }
        if (secondLeaders.update(look, new SecondLeaders.Claim(said.active(), said.streams(), null), restarted)) {
            streams.forget(member);
            Signals.Builder alone = new Signals.Builder();
            alone.set(SecondLeaders.ALONE, 1);
            return new Derivation(Scope.ALL, alone.build(), said.clusterId(), null, Map.of(), null, true);
        }
        streams.read(member, said, restarted);
        Signals.Builder signals = nodeSignals(member, page, said);
        boolean writes =
                look.checks().stream().anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE && check.passed());
        signals.set("write-check-passes", writes ? 1 : 0);
        String primary = streams.primary(now);
        Map<String, Boolean> links = said.loading() ? Map.of() : streams.links(member, now);
        if (!links.isEmpty()) {
            int bonds = Collections.frequency(links.values(), true);
            signals.set(Signal.BONDS, bonds);
            signals.set(Signal.HEARS_LEADER, bonds > 0 ? 1 : 0);
        } else if (said.active() && !streams.isReconnecting(now)) {
            signals.set(Signal.BONDS, said.streams());
        } else if (streams.seeksPrimary(now)) {
            signals.set(Signal.HEARS_LEADER, 0);
        }
        // Where the Primary waits for nobody, it alone is needed for a write; without one, everybody for an election.
        boolean follows = primary != null && !primary.equals(member);
        signals.set(Signal.LEARNER, said.waitsForNobody() && follows ? 1 : 0);
        return new Derivation(Scope.ALL, signals.build(), said.clusterId(), null, links, null, false);
    }

    private Signals.Builder nodeSignals(String member, PageIndex page, NetsyPage said) {
        Instant now = said.answeredAt();
        int size = configuredSize > 0 ? configuredSize : memberCount;
        Signals.Builder signals = new Signals.Builder();
        if (!page.samples(NetsyPage.HEALTH).isEmpty()) {
            signals.set(Signal.IN_GROUP, said.loading() ? 0 : 1);
            addStorageSignals(member, page, now, signals);
        }
        signals.set(SecondLeaders.ALONE, 0);
        signals.set("cluster-size", size);
        if (!page.samples(REGISTERED).isEmpty()) {
            signals.set("nodes-unwatched", Math.max(0, NetsyPage.sum(page, REGISTERED) - size));
        }
        signals.set("has-replicas", size > 1 ? 1 : 0);
        if (said.active() && NetsyPage.sum(page, "netsy_primary_write_path") > 0) {
            signals.set("last-write-replicas", NetsyPage.sum(page, "netsy_primary_healthy_replicas"));
        }
        signals.set("required-receipts", said.requiredReceipts(size));
        double uptime = now.getEpochSecond() - NetsyPage.sum(page, "netsy_process_start_time_seconds");
        signals.set("uptime", uptime);
        Rebuilds rebuilt = rebuildsOf(member);
        rebuilt.update(NetsyPage.sum(page, "netsy_local_db_rebuilds_total"), uptime, now);
        signals.set("rebuild-age", rebuilt.age(now));
        signals.set("recent-rebuilds", rebuilt.inLastHour());
        stages.computeIfAbsent(member, name -> new SlowStages()).update(page, uptime, now, signals);
        if (said.loading()) {
            signals.set(page.samples(NetsyPage.STAGES).isEmpty() ? "registering" : "backfilling", 1);
        }
        signals.set("flush-wait", said.active() ? NetsyPage.sum(page, "netsy_primary_chunk_buffer_age_seconds") : 0);
        signals.set(
                "receipt-delay", streams.receiptDelay(NetsyPage.sum(page, "netsy_replica_receipt_age_seconds"), now));
        return signals;
    }

    private Rebuilds rebuildsOf(String member) {
        return rebuilds.computeIfAbsent(member, name -> new Rebuilds());
    }

    private void addStorageSignals(String member, PageIndex page, Instant now, Signals.Builder signals) {
        StorageErrors errors = storageErrors.computeIfAbsent(member, name -> new StorageErrors());
        signals.set(StorageErrors.SIGNAL, errors.update(page, now));
        Flushes own = flushes.computeIfAbsent(member, name -> new Flushes());
        own.update(page);
        StoredWrites stored = storedWrites.computeIfAbsent(member, name -> new StoredWrites());
        signals.set(StoredWrites.SIGNAL, stored.update(page, own, now) ? 1 : 0);
        signals.set("flush-settled", own.areSettled() ? 1 : 0);
        double snapshotAge = NetsyPage.sum(page, "netsy_primary_snapshot_age_seconds");
        storageGap.update(member, own.leftGap(), snapshotAge, now);
        possibleGap.update(member, own.mayHaveLeftGap(), snapshotAge, now);
        signals.set("storage-gap", storageGap.isOpen() ? 1 : 0);
        signals.set("storage-gap-unknown", possibleGap.isOpen() && !storageGap.isOpen() ? 1 : 0);
        signals.set("late-flush-due", storageGap.isLateFlushDue(member, now) ? 1 : 0);
    }

    @Override
    public void scrapeFailed(Look look) {
        secondLeaders.failed(look);
    }

    @Override
    public void resume(Instant until, List<Verdict> active) {
        secondLeaders.resume(active);
        active.stream()
                .filter(verdict -> verdict.condition().equals(StorageGap.CONDITION))
                .forEach(verdict -> storageGap.resume(verdict.since()));
    }

    /** Whether the node is of the cluster that is meant: the configured one, or the one that most nodes are of. */
    private boolean isOurs(String member, @Nullable String clusterId) {
        if (clusterId == null) {
            return true;
        }
        if (!clusterId.equals(clusterIds.put(member, clusterId)) || learnedId == null) {
            learnedId = mostNamed(clusterId);
        }
        return clusterId.equals(configuredId == null ? learnedId : configuredId);
    }

    /** The id that most nodes have; what was learned before stands until another one is named more often. */
    private String mostNamed(String newest) {
        String most = learnedId == null ? newest : learnedId;
        for (String id : clusterIds.values()) {
            if (Collections.frequency(clusterIds.values(), id) > Collections.frequency(clusterIds.values(), most)) {
                most = id;
            }
        }
        return most;
    }

    @Override
    public void keepOnly(Set<String> members) {
        clusterIds.keySet().retainAll(members);
        learnedId = clusterIds.containsValue(learnedId) ? learnedId : null;
        streams.keepOnly(members);
        secondLeaders.keepOnly(members);
        storageErrors.keySet().retainAll(members);
        rebuilds.keySet().retainAll(members);
        stages.keySet().retainAll(members);
        flushes.keySet().retainAll(members);
        storedWrites.keySet().retainAll(members);
        storageGap.keepOnly(members);
        possibleGap.keepOnly(members);
        memberCount = members.isEmpty() ? memberCount : members.size();
    }
}
