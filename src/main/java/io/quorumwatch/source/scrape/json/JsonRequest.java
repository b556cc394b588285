package io.quorumwatch.source.scrape.json;

import com.fasterxml.jackson.core.JsonPointer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A read-only request that a profile sends to each member. It goes to the host of the member's URL, with the member's credentials.
 *
 * @param name identifies the response in signals and recordings
 * @param path path and query
 * @param port 0 for the port of the member's URL
 * @param body the JSON body of a {@code POST} request; null for {@code GET}
 * @param statuses the HTTP statuses whose responses are read
 * @param every null if the request is part of every scrape, which fails with it. Otherwise it is repeated this often in the background,
 *     where it can neither delay nor fail a scrape
 * @param needsCredentials whether it is left out for a member without credentials, which would only log its refusal
 * @param keep null to keep the whole response
 * @param denied parts of a body that make an error a denial, whatever its status
 * @param oncePerChange a further limit on a background request that can block in the member; null if it has none
 */
public record JsonRequest(
        String name,
        String path,
        int port,
        @Nullable String body,
        Set<Integer> statuses,
        @Nullable Duration every,
        boolean needsCredentials,
        @Nullable Keep keep,
        List<String> denied,
        @Nullable OncePerChange oncePerChange) {

    /** The size limit of a response, or of the part that is kept. */
    public static final int MAX_BODY_BYTES = 256 * 1024;

    /** The size limit of a response of which only a part is kept. */
    public static final int MAX_FILTERED_BYTES = 32 * 1024 * 1024;

    /** Selects the top-level texts, and the items of some top-level lists that have a text field containing the given text. */
    public record Keep(Set<String> lists, String containing) {}

    /**
     * The request is sent at most once for each change of a field.
     *
     * @param request the name of the request whose response has the field; it is part of every scrape
     * @param within how long after the scrape that showed a change the request may be sent
     * @param afterRise a number in the same response; unless null, the request is sent only a few times after each rise of it
     */
    public record OncePerChange(
            String request,
            JsonPointer field,
            Duration within,
            @Nullable JsonPointer afterRise) {}

    public JsonRequest {
        statuses = Set.copyOf(statuses);
        denied = List.copyOf(denied);
    }

    /** A request whose whole response is kept. */
    public JsonRequest(
            String name,
            String path,
            int port,
            @Nullable String body,
            Set<Integer> statuses,
            @Nullable Duration every,
            boolean needsCredentials) {
        this(name, path, port, body, statuses, every, needsCredentials, null, List.of(), null);
    }
}
