package io.quorumwatch.profile.definition;

import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a member reports about each member of its cluster.
 *
 * @param listsMembers whether the table says who votes, which makes it the member list
 * @param healthyIfAbsent the health of a member that has no row; {@code NaN} if that is unknown
 * @param maxAge how old the values may be; zero if they are current
 */
public record PeerTable(
        Rows rows, boolean listsMembers, double healthyIfAbsent, boolean onlyWhenLeading, Duration maxAge) {

    /** The most rows that are read. No consensus group comes close. */
    static final int MAX_ROWS = 64;

    /** One member. A number is {@code NaN} if it is unknown, and the id is empty if it cannot be read. */
    public record Row(
            String id,
            double voter,
            double healthy,
            double index,
            @Nullable String address) {}

    /** Where the rows come from. */
    public interface Rows {

        /**
         * Returns the rows; null if the request failed.
         *
         * @param metrics returns the samples of a metric
         */
        @Nullable
        List<Row> read(Function<String, List<Sample>> metrics, Map<String, JsonResponse> responses);

        boolean hasIndex();

        /** The metric families that are read. */
        default List<String> families() {
            return List.of();
        }
    }
}
