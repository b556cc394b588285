package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the sections of a profile that map metrics to signals, links, identity and restarts. */
final class Sources {

    private static final List<String> SECTIONS = List.of("signals", "group-signals");

    private static final List<String> ATTRIBUTE_KEYS = List.of(
            "id",
            "address",
            "cluster",
            "cluster-name",
            "awaited-followers",
            "confirming-followers",
            "lock-holder",
            "site",
            "timeline-forks",
            "published-position");

    private final Layers layers;
    private final RequestParser requests;

    /** The sources of each valid entry of both sections. */
    private final Map<ProfileNode, List<Source>> parsed = new HashMap<>();

    Sources(Layers layers, RequestParser requests) {
        this.layers = layers;
        this.requests = requests;
    }

    /** The built-in signals of a section. */
    Map<Signal, List<Source>> builtIn(String section) {
        Map<Signal, List<Source>> signals = new EnumMap<>(Signal.class);
        layers.errors().forEach(layers.merged(section), (name, node) -> {
            Signal signal = Signal.named(name);
            if (signal != null) {
                signals.put(signal, sources(node));
            }
        });
        ProfileNode startTime = layers.merged("restart").get("start-time");
        if (startTime != null
                && section.equals("signals")
                && !layers.merged("group-signals").containsKey("start-time")) {
            signals.computeIfAbsent(
                    Signal.START_TIME,
                    unused -> List.of(new Source(
                            List.of(metricOrField(startTime)),
                            Map.of(),
                            How.VALUE,
                            false,
                            false,
                            false,
                            false,
                            null,
                            false,
                            List.of(),
                            Duration.ZERO)));
        }
        return signals;
    }

    /** The other signals of both sections. */
    List<NamedSignal> named() {
        Map<String, NamedSignal> signals = new LinkedHashMap<>();
        for (ProfileNode file : layers.files()) {
            for (String section : SECTIONS) {
                layers.forEach(file.get(section), (name, node) -> {
                    if (Signal.named(name) == null) {
                        node.checkName(name);
                        signals.put(name, new NamedSignal(name, sources(node), !section.equals("signals")));
                    }
                });
            }
        }
        return List.copyOf(signals.values());
    }

    /** The metric families of every signal, once {@link #builtIn} and {@link #named} have parsed them. */
    Map<String, List<String>> families() {
        Map<String, List<String>> families = new HashMap<>();
        for (String section : SECTIONS) {
            layers.merged(section)
                    .forEach((signal, list) -> families.put(
                            signal,
                            parsed.getOrDefault(list, List.of()).stream()
                                    .filter(source ->
                                            source.how() != How.DERIVED && source.how() != How.ZERO_WHEN_PRESENT)
                                    .flatMap(source -> source.families().stream())
                                    .distinct()
                                    .toList()));
        }
        return families;
    }

    private List<Source> sources(ProfileNode list) {
        List<Source> sources = list.nonEmpty().items().stream()
                .map(entry -> entry.has("request") ? jsonSource(entry) : source(entry))
                .toList();
        parsed.put(list, sources);
        return sources;
    }

    private Source jsonSource(ProfileNode entry) {
        entry.allowOnly(
                "request",
                "field",
                "query",
                "scale",
                "how",
                "equals",
                "not-equals",
                "above",
                "below",
                "missing",
                "sent-at",
                "zero-is-absent",
                "only-when-leading",
                "by-one-member",
                "refreshed-every",
                "expires-after");
        return source(entry, List.of(requests.number(entry)), Map.of(), How.VALUE, List.of());
    }

    private Source source(ProfileNode entry) {
        entry.allowOnly(
                "metrics",
                "request",
                "labels",
                "not-labels",
                "how",
                "documented",
                "fallback",
                "zero-is-absent",
                "only-when-leading",
                "peer",
                "by-one-member",
                "refreshed-every",
                "expires-after");
        Map<String, String> labels = new HashMap<>();
        List<LabelFilter> filters = new ArrayList<>();
        entry.get("labels").entries().forEach((label, value) -> {
            if (value.isList() || value.textOrEmpty().isEmpty()) {
                filters.add(new LabelFilter(label, labelValues(value), false));
            } else {
                labels.put(label, labelValue(value));
            }
        });
        entry.get("not-labels")
                .entries()
                .forEach((label, value) -> filters.add(new LabelFilter(label, labelValues(value), true)));
        List<String> metrics = metrics(entry.get("metrics"));
        How how = entry.get("how").oneOf(List.of(How.values()), How.VALUE);
        if (how == How.MOSTLY_FAILING && metrics.size() != 2) {
            throw entry.get("metrics").invalid("two counters: the failures, then all attempts");
        }
        return source(entry, metrics, labels, how, filters);
    }

    private Source source(
            ProfileNode entry, List<String> names, Map<String, String> labels, How how, List<LabelFilter> filters) {
        return new Source(
                names,
                labels,
                how,
                entry.get("documented").flag(),
                entry.get("fallback").flag(),
                entry.get("zero-is-absent").flag(),
                entry.get("only-when-leading").flag(),
                entry.get("peer").optionalText(),
                entry.get("by-one-member").flag(),
                filters,
                requests.maxAge(entry));
    }

    static LinkRule links(ProfileNode entry) {
        entry.allowOnly("metrics", "labels", "peer", "documented", "heard");
        Map<String, String> labels = new HashMap<>();
        entry.get("labels").entries().forEach((label, value) -> labels.put(label, labelValue(value)));
        ProfileNode heard = entry.get("heard");
        heard.allowOnly("metric", "peer", "sent");
        return new LinkRule(
                metrics(entry.get("metrics")),
                labels,
                entry.get("peer").text(),
                entry.get("documented").flag(),
                heard.isAbsent()
                        ? null
                        : new LinkRule.Heard(
                                metric(heard.get("metric")), heard.get("peer").text(), sent(heard.get("sent"))));
    }

    private static LinkRule.@Nullable Sent sent(ProfileNode entry) {
        if (entry.isAbsent()) {
            return null;
        }
        entry.allowOnly("metric", "peer", "idle-rate");
        double idleRate = entry.has("idle-rate") ? entry.get("idle-rate").number() : 0;
        if (idleRate < 0) {
            throw entry.get("idle-rate").invalid("a number that is 0 or more");
        }
        return new LinkRule.Sent(metric(entry.get("metric")), entry.get("peer").text(), idleRate);
    }

    @Nullable
    IdentityRule identity() {
        List<IdentityRule.Place> places = layers.lastItems("identity", this::place);
        return places.isEmpty() ? null : new IdentityRule(places);
    }

    private IdentityRule.Place place(ProfileNode entry) {
        if (entry.has("request")) {
            entry.allowOnly("request", "field", "query");
            return new IdentityRule.Place(requests.text(entry), JsonSource.ID);
        }
        entry.allowOnly("metric", "label");
        return new IdentityRule.Place(
                metric(entry.get("metric")), entry.get("label").text());
    }

    Map<String, IdentityRule> attributes() {
        return layers.merged("attributes", (name, places) -> {
            if (!ATTRIBUTE_KEYS.contains(name)) {
                throw places.unknown("key", name, ATTRIBUTE_KEYS);
            }
            return new IdentityRule(
                    places.nonEmpty().items().stream().map(this::place).toList());
        });
    }

    RestartRule restart() {
        layers.all("restart")
                .forEach(entry -> entry.allowOnly("start-time", "counters", "application-counters", "vanishing"));
        Map<String, ProfileNode> entry = layers.merged("restart");
        if (entry.isEmpty()) {
            return RestartRule.BY_ABSENCE_ALONE;
        }
        Set<String> counters = Stream.of("counters", "application-counters")
                .flatMap(key -> Stream.ofNullable(entry.get(key)))
                .flatMap(list -> list.nonEmpty().items().stream())
                .map(this::metricOrField)
                .collect(Collectors.toSet());
        ProfileNode startTime = entry.get("start-time");
        ProfileNode vanishing = entry.get("vanishing");
        return new RestartRule(
                startTime == null ? "" : metricOrField(startTime), counters, vanishing != null && vanishing.flag());
    }

    private String metricOrField(ProfileNode entry) {
        if (!entry.isMap()) {
            return metric(entry);
        }
        entry.allowOnly("request", "field", "query", "scale");
        return requests.number(entry);
    }

    private static List<String> metrics(ProfileNode list) {
        return list.nonEmpty().items().stream().map(Sources::metric).toList();
    }

    static String metric(ProfileNode name) {
        if (!name.text().matches("[a-zA-Z_:][a-zA-Z0-9_:.-]*")) {
            throw name.invalid("a metric name without labels");
        }
        return name.text();
    }

    private static Set<String> labelValues(ProfileNode list) {
        return list.nonEmpty().items().stream().map(ProfileNode::textOrEmpty).collect(Collectors.toSet());
    }

    private static String labelValue(ProfileNode value) {
        return value.text().startsWith("$")
                ? value.oneOf(List.of(Source.INSTANCE, Source.GROUP), "variable")
                : value.text();
    }
}
