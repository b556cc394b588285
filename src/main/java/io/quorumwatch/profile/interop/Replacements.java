package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import java.util.Collection;
import java.util.List;

/** Follows a chain's invalid messages to their end. An alert also ends when it expires or the source chain changes, which replaces nothing. */
final class Replacements {

    private List<TrackedMessage> lastInvalid = List.of();

    /** Returns the first block of the latest invalid messages once all of them are replaced, and otherwise NaN. */
    double update(Collection<TrackedMessage> active) {
        List<TrackedMessage> invalid = active.stream()
                .filter(message -> message.status == MessageStatus.INVALID)
                .toList();
        if (!invalid.isEmpty()) {
            lastInvalid = invalid;
        }
        return lastInvalid.stream().allMatch(message -> message.status == MessageStatus.REPLACED)
                ? lastInvalid.stream()
                        .mapToDouble(message -> (double) message.execution.block())
                        .min()
                        .orElse(Double.NaN)
                : Double.NaN;
    }
}
