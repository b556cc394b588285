package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.Signal;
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
record Sources(Layers layers, RequestParser requests) {

    /** The built-in signals of a section. */
    Map<Signal, List<Source>> builtIn(String section) {
        Map<Signal, List<Source>> signals = new EnumMap<>(Signal.class);
        layers.merged(section).forEach((name, node) -> {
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
        for (ProfileLayer file : layers.files()) {
            for (String section : List.of("signals", "group-signals")) {
                file.root().get(section).entries().forEach((name, node) -> {
                    if (Signal.named(name) == null) {
                        Layers.checkName(name, node);
                        signals.put(name, new NamedSignal(name, sources(node), !section.equals("signals")));
                    }
                });
            }
        }
        return List.copyOf(signals.values());
    }

    List<Source> sources(ProfileNode list) {
        return list.nonEmpty().items().stream()
                .map(entry -> entry.has("request") ? jsonSource(entry) : source(entry))
                .toList();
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

    static @Nullable LinkRule links(ProfileNode entry) {
        if (entry.isAbsent()) {
            return null;
        }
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
    IdentityRule identity(ProfileNode list) {
        List<IdentityRule.Place> places = new ArrayList<>();
        for (ProfileNode entry : list.items()) {
            if (entry.has("request")) {
                entry.allowOnly("request", "field", "query");
                places.add(new IdentityRule.Place(requests.text(entry), JsonSource.ID));
                continue;
            }
            entry.allowOnly("metric", "label");
            places.add(new IdentityRule.Place(
                    metric(entry.get("metric")), entry.get("label").text()));
        }
        return places.isEmpty() ? null : new IdentityRule(places);
    }

    Map<String, IdentityRule> attributes() {
        layers.all("attributes")
                .forEach(section -> section.allowOnly(
                        "id",
                        "address",
                        "cluster",
                        "awaited-followers",
                        "confirming-followers",
                        "lock-holder",
                        "timeline-forks",
                        "published-position"));
        Map<String, IdentityRule> attributes = new HashMap<>();
        layers.merged("attributes").forEach((name, places) -> attributes.put(name, identity(places.nonEmpty())));
        return attributes;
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
