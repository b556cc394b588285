package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.source.exposition.Page;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code check --live} and {@code init} tell the user about a server's setup. A running agent uses none of it. */
public record SetupChecks(
        @Nullable Version version,
        List<Hint> hints,
        @Nullable StoreHint store) {

    static final SetupChecks NONE = new SetupChecks(null, List.of(), null);

    private static final Pattern DOTTED = Pattern.compile("\\d{1,9}(?:\\.\\d{1,9}){0,3}");

    /** The oldest version that the profile supports, and where a server reports its own. */
    public record Version(String minimum, IdentityRule.Place place) {

        /** The server's version without prefix and suffix; null if the samples have none. */
        public @Nullable String find(Page samples) {
            return samples.samples().stream()
                    .filter(sample -> sample.name().equals(place.family()))
                    .map(sample -> sample.labels().get(place.label()))
                    .filter(Objects::nonNull)
                    .flatMap(text -> DOTTED.matcher(text).results().map(MatchResult::group))
                    .findFirst()
                    .orElse(null);
        }

        /** Whether a result of {@link #find} is at least the minimum. */
        public boolean accepts(String found) {
            return Arrays.compare(numbers(found), numbers(minimum)) >= 0;
        }

        private static int[] numbers(String version) {
            return Arrays.copyOf(
                    Stream.of(version.split("\\.", -1))
                            .mapToInt(Integer::parseInt)
                            .toArray(),
                    4);
        }
    }

    /**
     * Advice for a member that cannot be scraped.
     *
     * @param port the port of the member's URL; 0 for any
     * @param marker a field that the member must still serve; null for none
     */
    public record Hint(int port, @Nullable JsonSource marker, String text) {}

    /** A metric that a server has only if it uses a store that the agent could watch, and the clause that says so. */
    public record StoreHint(String metric, String text) {}

    static SetupChecks parse(Layers layers, RequestParser requests) {
        return new SetupChecks(
                layers.last("version", node -> version(node, requests)).orElse(null),
                layers.lastItems("setup-hints", node -> hint(node, requests)),
                layers.last("store-hint", SetupChecks::storeHint).orElse(null));
    }

    private static StoreHint storeHint(ProfileNode node) {
        node.allowOnly("metric", "hint");
        return new StoreHint(
                Sources.metric(node.get("metric")), node.get("hint").text().strip());
    }

    private static Version version(ProfileNode node, RequestParser requests) {
        IdentityRule.Place place;
        if (node.has("request")) {
            node.allowOnly("minimum", "request", "field", "query");
            place = new IdentityRule.Place(requests.text(node), JsonSource.ID);
        } else {
            node.allowOnly("minimum", "request", "metric", "label");
            place = new IdentityRule.Place(
                    Sources.metric(node.get("metric")), node.get("label").text());
        }
        if (!DOTTED.matcher(node.get("minimum").text()).matches()) {
            throw node.get("minimum").invalid("a version such as 3.0.4");
        }
        return new Version(node.get("minimum").text(), place);
    }

    private static Hint hint(ProfileNode node, RequestParser requests) {
        node.allowOnly("port", "request", "field", "hint");
        return new Hint(
                RequestParser.port(node),
                node.has("request")
                        ? new JsonSource(requests.requestOf(node), false, requests.field(node.get("field")), false)
                        : null,
                node.get("hint").text().strip());
    }
}
