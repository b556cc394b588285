package io.quorumwatch.state;

import io.quorumwatch.catalogue.SignalNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the WAL positions have shown, in a system whose leader lock is in an external store. Immutable. */
record WalHistory(Lineage lineage, StandbyWaits standbys, Forks forks, PositionSamples samples, ReplayStalls replay) {

    static final WalHistory NONE =
            new WalHistory(Lineage.NONE, StandbyWaits.NONE, Forks.NONE, PositionSamples.NONE, ReplayStalls.NONE);

    /**
     * Records a scrape.
     *
     * @param primary the most recent sole leader
     */
    WalHistory with(ObservedMember scraped, List<ObservedMember> members, @Nullable ObservedMember primary) {
        if (!scraped.signals().has(SignalNames.LOCKED)) {
            return this;
        }
        return new WalHistory(
                lineage.with(scraped, members),
                standbys.with(scraped, primary),
                forks.with(scraped),
                samples.with(scraped),
                replay.with(scraped));
    }

    WalHistory retain(Set<String> members) {
        return new WalHistory(
                lineage.retain(members),
                standbys.retain(members),
                forks.retain(members),
                samples.retain(members),
                replay.retain(members));
    }

    /** Drops everything that has a timestamp. */
    WalHistory afterClockJump() {
        return new WalHistory(lineage, StandbyWaits.NONE, Forks.NONE, PositionSamples.NONE, ReplayStalls.NONE);
    }

    /** Returns the entries of these members. */
    static <V> Map<String, V> only(Set<String> members, Map<String, V> byMember) {
        Map<String, V> retained = new HashMap<>(byMember);
        retained.keySet().retainAll(members);
        return retained;
    }
}
