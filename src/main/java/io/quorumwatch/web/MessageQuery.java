package io.quorumwatch.web;

import io.quorumwatch.bus.MessageReport;
import io.quorumwatch.bus.MessageStatus;
import io.vertx.core.MultiMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The filter and page of a message listing. The cursor is a position in the sort order, so messages that arrive between two requests neither
 * repeat nor displace others.
 *
 * @param statuses empty for all
 * @param members empty for all
 */
record MessageQuery(
        Set<String> statuses,
        Set<String> members,
        int limit,
        @Nullable Position after) {

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1000;
    private static final List<String> STATUSES =
            Stream.of(MessageStatus.values()).map(MessageStatus::word).toList();
    private static final Pattern CURSOR = Pattern.compile("([^~]+)~(\\d{1,18})~(\\d{1,18})~([^~]+)");
    private static final Comparator<Position> ORDER = Comparator.comparing(Position::member)
            .thenComparing(Comparator.comparingLong(Position::block)
                    .thenComparingLong(Position::logIndex)
                    .reversed())
            .thenComparing(Position::blockHash);

    record Position(String member, long block, long logIndex, String blockHash) {
        static Position of(MessageReport message) {
            return new Position(message.member(), message.block(), message.logIndex(), message.blockHash());
        }

        String cursor() {
            return member + "~" + block + "~" + logIndex + "~" + blockHash;
        }
    }

    /** One page; {@code total} counts the matches on all pages. */
    record Result(
            List<MessageReport> messages,
            int total,
            @Nullable String nextCursor) {}

    /** Throws an {@link IllegalArgumentException} that says what is allowed. */
    static MessageQuery parse(MultiMap parameters, Set<String> members) {
        String limit = Objects.toString(parameters.get("limit"), Integer.toString(DEFAULT_LIMIT));
        if (!limit.matches("[1-9]\\d{0,3}") || Integer.parseInt(limit) > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be a number from 1 to " + MAX_LIMIT);
        }
        String cursor = parameters.get("cursor");
        return new MessageQuery(
                values(parameters, "status", STATUSES),
                values(parameters, "member", members),
                Integer.parseInt(limit),
                cursor == null ? null : position(cursor));
    }

    private static Set<String> values(MultiMap parameters, String name, Collection<String> allowed) {
        Set<String> values = parameters.getAll(name).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .collect(Collectors.toSet());
        if (!allowed.containsAll(values)) {
            throw new IllegalArgumentException(name + " must be one or more of: " + String.join(", ", allowed));
        }
        return values;
    }

    private static Position position(String cursor) {
        Matcher parts = CURSOR.matcher(cursor);
        if (!parts.matches()) {
            throw new IllegalArgumentException("cursor must be the next_cursor of an earlier response");
        }
        return new Position(
                parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)), parts.group(4));
    }

    Result apply(Stream<MessageReport> messages) {
        List<MessageReport> matches = messages.filter(message ->
                        statuses.isEmpty() || statuses.contains(message.status().word()))
                .filter(message -> members.isEmpty() || members.contains(message.member()))
                .toList();
        List<MessageReport> page = matches.stream()
                .filter(message -> after == null || ORDER.compare(Position.of(message), after) > 0)
                .sorted(Comparator.comparing(Position::of, ORDER))
                .limit(limit + 1L)
                .toList();
        return page.size() > limit
                ? new Result(
                        page.subList(0, limit),
                        matches.size(),
                        Position.of(page.get(limit - 1)).cursor())
                : new Result(page, matches.size(), null);
    }
}
