package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Follows a chain's invalid messages to their end. An alert also ends when it expires or the source chain changes, which replaces nothing. */
final class Replacements {

    private List<TrackedMessage> invalid = List.of();
    private LongSummaryStatistics replaced = new LongSummaryStatistics();
    private boolean allReplaced;

    /** Returns the blocks of the latest invalid messages once all of them are replaced, and otherwise none. */
    LongSummaryStatistics update(Collection<TrackedMessage> active) {
        List<TrackedMessage> earlier = invalid;
        invalid = active.stream()
                .filter(message -> message.status == MessageStatus.INVALID)
                .toList();
        if (earlier.isEmpty() && !invalid.isEmpty()) {
            replaced = new LongSummaryStatistics();
            allReplaced = true;
        }
        for (TrackedMessage message : earlier) {
            if (message.status == MessageStatus.REPLACED) {
                replaced.accept(message.execution.block());
            } else if (message.status != MessageStatus.INVALID) {
                allReplaced = false;
            }
        }
        return invalid.isEmpty() && allReplaced ? replaced : new LongSummaryStatistics();
    }
}
