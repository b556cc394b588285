package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.SignalNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The timelines that members have reported since the last primary began to lead on its own. Immutable.
 *
 * <p>A stopping node reports no timeline, so its last scrape is not enough. Older reports are dropped, because a restore can lower the timeline.
 *
 * @param reported the last primary's highest timeline in that time, in any role, and each other member's latest one
 * @param ledOn the timeline on which each member last led, at any time
 */
record Timelines(Map<String, Double> reported, Map<String, Double> ledOn) {

    static final Timelines NONE = new Timelines(Map.of(), Map.of());

    /** Records a scrape. Only a system whose leader lock is in an external store has timelines. */
    Timelines with(ObservedMember scraped, boolean isLastPrimary) {
        double timeline = scraped.current(Signal.TERM);
        if (Double.isNaN(timeline) || !scraped.signals().has(SignalNames.LOCKED)) {
            return this;
        }
        boolean leads = scraped.signals().isTrue(Signal.LEADS);
        // A replaced primary can keep its claim for a while, and must not erase what its former replicas have shown.
        boolean begins = leads && isLastPrimary && !Double.valueOf(timeline).equals(reported.get(scraped.name()));
        Map<String, Double> nextReported = begins ? new HashMap<>() : new HashMap<>(reported);
        nextReported.merge(scraped.name(), timeline, (before, now) -> isLastPrimary ? Math.max(before, now) : now);
        Map<String, Double> nextLedOn = new HashMap<>(ledOn);
        if (leads) {
            nextLedOn.put(scraped.name(), timeline);
        }
        return new Timelines(nextReported, nextLedOn);
    }

    Timelines retain(Set<String> members) {
        Timelines retained = new Timelines(new HashMap<>(reported), new HashMap<>(ledOn));
        retained.reported.keySet().retainAll(members);
        retained.ledOn.keySet().retainAll(members);
        return retained;
    }

    /** Whether another member has followed a primary on a timeline that this one never reached. */
    boolean isBehind(String member) {
        return hasFollowerAbove(reported.getOrDefault(member, Double.NaN));
    }

    /** Whether any member, this one included, has followed a primary on a later timeline than the one on which this one led. */
    boolean wasSucceeded(String member) {
        return hasFollowerAbove(ledOn.getOrDefault(member, Double.NaN));
    }

    /** A replica that was promoted by hand begins a timeline too, which shows no other primary. */
    private boolean hasFollowerAbove(double timeline) {
        return reported.entrySet().stream()
                .anyMatch(each -> each.getValue() > timeline && !each.getValue().equals(ledOn.get(each.getKey())));
    }
}
