package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.SignalNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The timelines that members have reported since the last primary was seen to lead. Immutable.
 *
 * <p>A stopping node reports no timeline, so its last scrape is not enough. Older reports are dropped, because a restore can lower the timeline.
 *
 * @param highest each member's highest timeline in that time, in any role
 * @param ledOn the timeline on which each member last led, at any time
 */
record Timelines(Map<String, Double> highest, Map<String, Double> ledOn) {

    static final Timelines NONE = new Timelines(Map.of(), Map.of());

    /** Records a scrape. Only a system whose leader lock is in an external store has timelines. */
    Timelines with(ObservedMember scraped, boolean isLastPrimary) {
        double timeline = scraped.current(Signal.TERM);
        if (Double.isNaN(timeline) || !scraped.signals().has(SignalNames.LOCKED)) {
            return this;
        }
        boolean leads = scraped.signals().isTrue(Signal.LEADS);
        Map<String, Double> nextHighest = leads && isLastPrimary ? new HashMap<>() : new HashMap<>(highest);
        nextHighest.merge(scraped.name(), timeline, Math::max);
        Map<String, Double> nextLedOn = new HashMap<>(ledOn);
        if (leads) {
            nextLedOn.put(scraped.name(), timeline);
        }
        return new Timelines(nextHighest, nextLedOn);
    }

    Timelines retain(Set<String> members) {
        Timelines retained = new Timelines(new HashMap<>(highest), new HashMap<>(ledOn));
        retained.highest.keySet().retainAll(members);
        retained.ledOn.keySet().retainAll(members);
        return retained;
    }

    /** Whether another member has followed a primary on a timeline that this one never reached. */
    boolean isBehind(String member) {
        return hasFollowerAbove(highest.getOrDefault(member, Double.NaN));
    }

    /** Whether any member, this one included, has followed a primary on a later timeline than the one on which this one led. */
    boolean wasSucceeded(String member) {
        return hasFollowerAbove(ledOn.getOrDefault(member, Double.NaN));
    }

    /** A replica that was promoted by hand begins a timeline too, which shows no other primary. */
    private boolean hasFollowerAbove(double timeline) {
        return highest.entrySet().stream()
                .anyMatch(each -> each.getValue() > timeline && !each.getValue().equals(ledOn.get(each.getKey())));
    }
}
