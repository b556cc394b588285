package io.quorumwatch.notify;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a message is sent, or why it waits. Its key appears in the log, in stored timelines and in the API, so it must not change. */
public sealed interface Reason permits NewsRow, DeliveryReason {

    /** The name of the constant. */
    String name();

    /** One sentence for the operator. */
    String sentence();

    default String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether its message tells a person nothing new. */
    default boolean onlyRefreshes() {
        return this instanceof DeliveryReason known && known.use() == DeliveryReason.Use.REFRESHES;
    }

    static List<Reason> all() {
        return Stream.<Reason>concat(Stream.of(NewsRow.values()), Stream.of(DeliveryReason.values()))
                .toList();
    }

    /** Empty for a reason of a later release. */
    static Optional<Reason> ofKey(String key) {
        return all().stream().filter(each -> each.key().equals(key)).findFirst();
    }
}
