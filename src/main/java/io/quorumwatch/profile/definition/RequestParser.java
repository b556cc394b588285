package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a profile's {@code requests}, and the entries of other sections that select a value from a response. */
final class RequestParser {

    private static final int MAX_REQUESTS = 8;
    private static final int MAX_PORT = 65_535;
    private static final Duration MAX_AGE = Duration.ofMinutes(10);
    private static final List<JsonField.Test> COMPARISONS =
            List.of(JsonField.Test.EQUALS, JsonField.Test.NOT_EQUALS, JsonField.Test.ABOVE, JsonField.Test.BELOW);

    /** Includes those of invalid requests, so that the entries that refer to them are still checked. */
    private final Set<String> names;

    private final Map<String, JsonRequest> requests = new LinkedHashMap<>();
    private final Map<String, JsonSource> sources = new LinkedHashMap<>();

    RequestParser(Layers layers) {
        Map<String, ProfileNode> nodes = layers.merged("requests");
        names = nodes.keySet();
        List<String> inEveryScrape = nodes.entrySet().stream()
                .filter(entry -> !entry.getValue().isMap() || !entry.getValue().has("every"))
                .map(Map.Entry::getKey)
                .toList();
        layers.errors().forEach(nodes, (name, node) -> {
            if (requests.size() == MAX_REQUESTS) {
                throw node.invalid("too many requests", "at most " + MAX_REQUESTS);
            }
            requests.put(name, request(name, node, inEveryScrape));
        });
    }

    List<JsonRequest> requests() {
        return List.copyOf(requests.values());
    }

    /** Whether every request is valid. */
    boolean isComplete() {
        return requests.size() == names.size();
    }

    /** The sources that have been parsed so far. */
    Map<String, JsonSource> sources() {
        return sources;
    }

    private static JsonRequest request(String name, ProfileNode node, List<String> inEveryScrape) {
        node.checkName(name);
        node.allowOnly(
                "path", "port", "body", "statuses", "every", "once-per-change", "needs-credentials", "keep", "denied");
        boolean needsCredentials = node.get("needs-credentials").flag();
        if (needsCredentials && !node.has("every")) {
            throw node.invalid("needs-credentials without every", "a background request, because it may be left out");
        }
        if (node.has("once-per-change") && !node.has("every")) {
            throw node.invalid("once-per-change without every", "a background request, because it may be skipped");
        }

        return new JsonRequest(
                name,
                ProfileFile.path(node.get("path")),
                port(node),
                node.has("body") ? body(node.get("body")) : null,
                node.has("statuses")
                        ? node.get("statuses").nonEmpty().items().stream()
                                .map(RequestParser::status)
                                .collect(Collectors.toSet())
                        : Set.of(200),
                node.has("every") ? age(node.get("every")) : null,
                needsCredentials,
                node.has("keep") ? keep(node.get("keep")) : null,
                node.get("denied").texts(),
                node.has("once-per-change") ? oncePerChange(node.get("once-per-change"), inEveryScrape) : null);
    }

    private static JsonRequest.OncePerChange oncePerChange(ProfileNode node, List<String> inEveryScrape) {
        node.allowOnly("request", "field", "within", "after-rise");
        String request = node.get("request").text();
        if (!inEveryScrape.contains(request)) {
            throw node.get("request").invalid("the name of a request without every");
        }
        return new JsonRequest.OncePerChange(
                request,
                JsonSelector.Pointer.parse(node.get("field")).pointer(),
                age(node.get("within")),
                node.has("after-rise")
                        ? JsonSelector.Pointer.parse(node.get("after-rise")).pointer()
                        : null);
    }

    private static JsonRequest.Keep keep(ProfileNode node) {
        node.allowOnly("list", "containing");
        List<String> lists = node.get("list").nonEmpty().texts();
        if (!lists.stream().allMatch(list -> list.matches("/[^/~]+"))) {
            throw node.get("list").invalid("a pointer to a top-level list, such as /Samples");
        }
        return new JsonRequest.Keep(
                lists.stream().map(list -> list.substring(1)).collect(Collectors.toUnmodifiableSet()),
                node.get("containing").text());
    }

    /** The {@code port} of a mapping; 0 if it has none. */
    static int port(ProfileNode node) {
        long port = node.has("port") ? node.get("port").wholeNumber() : 0;
        if (node.has("port") && (port < 1 || port > MAX_PORT)) {
            throw node.get("port").invalid("a port from 1 to " + MAX_PORT);
        }
        return (int) port;
    }

    private static String body(ProfileNode node) {
        if (node.isMap()
                || node.isList()
                || JsonResponse.of(200, StandardCharsets.UTF_8.encode(node.text()))
                        .json()
                        .isMissingNode()) {
            throw node.invalid("JSON text in single quotes");
        }
        return node.text();
    }

    private static int status(ProfileNode node) {
        long status = node.wholeNumber();
        if (status < 200 || status > 599 || PageFormat.NONE.refusal((int) status) != null) {
            throw node.invalid("an HTTP status from 200 to 599, except a redirect, 401 and 403");
        }
        return (int) status;
    }

    private static Duration age(ProfileNode node) {
        Duration age = node.duration();
        if (age.toMillis() < 100 || age.compareTo(MAX_AGE) > 0) {
            throw node.invalid("a duration from 100ms to 10m");
        }
        return age;
    }

    /** The name of the request that an entry refers to. */
    String requestOf(ProfileNode entry) {
        return entry.get("request").oneOf(names, "request");
    }

    /** How old the value of an entry may be. A background response is replaced within its interval and a deadline as long. */
    Duration maxAge(ProfileNode entry) {
        JsonRequest request = entry.has("request") ? requests.get(requestOf(entry)) : null;
        Duration every = request == null ? null : request.every();
        return Stream.of("refreshed-every", "expires-after")
                .filter(entry::has)
                .map(key -> age(entry.get(key)))
                .reduce(every == null ? Duration.ZERO : every.multipliedBy(2), Duration::plus);
    }

    /** Registers the number that an entry selects, and returns the name of its sample. */
    String number(ProfileNode entry) {
        return register(
                new JsonSource(requestOf(entry), !entry.has("field") && !entry.has("query"), field(entry), false));
    }

    /** Registers the text that an entry selects, and returns the name of its sample. */
    String text(ProfileNode entry) {
        return register(
                new JsonSource(requestOf(entry), false, field(entry.has("query") ? entry : entry.get("field")), true));
    }

    private String register(JsonSource source) {
        sources.put(source.name(), source);
        return source.name();
    }

    /** Parses a pointer, or a mapping with a {@code field} or {@code query} and a test. The caller checks its keys. */
    JsonField field(ProfileNode entry) {
        if (!entry.isMap()) {
            return new JsonField(selector(entry), 1, JsonField.Test.VALUE, List.of(), 0, Double.NaN);
        }
        List<JsonField.Test> tests = new ArrayList<>(COMPARISONS.stream()
                .filter(test -> entry.keys().contains(test.word()))
                .toList());
        if (entry.get("how").oneOf(List.of(How.VALUE, How.PRESENT), How.VALUE) == How.PRESENT) {
            tests.add(JsonField.Test.PRESENT);
        }
        if (entry.get("sent-at").flag()) {
            tests.add(JsonField.Test.SENT_AT);
        }
        if (tests.size() > 1) {
            throw entry.invalid("more than one comparison", "one of equals, not-equals, above, below and how: present");
        }
        JsonField.Test test = tests.isEmpty() ? JsonField.Test.VALUE : tests.get(0);
        ProfileNode operand = entry.get(test.word());
        return new JsonField(
                selector(entry),
                entry.has("scale") ? entry.get("scale").number() : 1,
                test,
                test == JsonField.Test.EQUALS || test == JsonField.Test.NOT_EQUALS
                        ? operand.nonEmpty().items().stream()
                                .map(ProfileNode::textOrEmpty)
                                .toList()
                        : List.of(),
                test == JsonField.Test.ABOVE || test == JsonField.Test.BELOW ? operand.number() : 0,
                entry.has("missing") ? entry.get("missing").number() : Double.NaN);
    }

    /** Parses a pointer, or the {@code field} or {@code query} of a mapping. */
    JsonSelector selector(ProfileNode entry) {
        if (!entry.isMap()) {
            return JsonSelector.Pointer.parse(entry);
        }
        if (entry.has("field") && entry.has("query")) {
            throw entry.invalid("both field and query", "one of them");
        }
        if (entry.has("query")) {
            return JsonSelector.Query.parse(entry.get("query"), names);
        }
        return entry.has("field") ? JsonSelector.Pointer.parse(entry.get("field")) : JsonSelector.WHOLE;
    }
}
