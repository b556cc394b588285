package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ProfileClasses;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.Terminology;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.watcher.rule.JavaRules;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses the terminology, capabilities, Java rules and runbook sections of a profile. */
final class TraitsParser {

    private TraitsParser() {}

    static Catalogue.Traits parse(Layers layers, Set<String> roles, Set<String> groupRoles) {
        return new Catalogue.Traits(
                terminology(layers),
                layers.all("capabilities")
                        .flatMap(list -> list.texts().stream())
                        .collect(Collectors.toSet()),
                metrics(layers),
                layers.all("java-rules")
                        .flatMap(list -> list.items().stream())
                        .map(TraitsParser::rulesClass)
                        .distinct()
                        .toList(),
                layers.files().stream().flatMap(file -> file.runbook().stream()).toList(),
                layers.last("verbose-logs").isAbsent() ? null : line(layers.last("verbose-logs")),
                topology(layers),
                ServiceParser.parse(layers, roles, groupRoles));
    }

    static Topology topology(Layers layers) {
        return layers.last("topology").oneOf(List.of(Topology.values()), Topology.MESH);
    }

    private static Terminology terminology(Layers layers) {
        Map<String, String> nouns = new HashMap<>(Terminology.DEFAULT.nouns());
        layers.merged("terminology").forEach((term, noun) -> {
            if (Terminology.DEFAULT.translate(term) == null) {
                throw noun.unknown("term", term, Terminology.DEFAULT.nouns().keySet());
            }
            nouns.put(term.toLowerCase(Locale.ROOT), line(noun));
        });
        return new Terminology(nouns);
    }

    /** Text for alerts and terminals: one line without control characters. */
    static String line(ProfileNode node) {
        String text = node.text().strip().replaceAll("\\s+", " ");
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw node.invalid("text without control characters");
        }
        return text;
    }

    private static Map<String, List<String>> metrics(Layers layers) {
        Map<String, List<String>> metrics = new HashMap<>();
        Sources parser = new Sources(layers, new RequestParser(layers));
        if (topology(layers) != Topology.MESH
                || layers.last("peers").items().stream().anyMatch(table -> table.has("healthy"))) {
            metrics.put(Signal.BONDS.word(), List.of());
        }
        for (String section : List.of("signals", "group-signals")) {
            layers.merged(section)
                    .forEach((signal, sources) -> metrics.put(
                            signal,
                            parser.sources(sources).stream()
                                    .filter(source ->
                                            source.how() != How.DERIVED && source.how() != How.ZERO_WHEN_PRESENT)
                                    .flatMap(source -> source.families().stream())
                                    .distinct()
                                    .toList()));
        }
        return metrics;
    }

    private static String rulesClass(ProfileNode name) {
        if (!JavaRules.isRulesClass(ProfileClasses.load(name))) {
            throw name.invalid(
                    "a public class that implements Rules and has a public constructor that takes a WatchPlan");
        }
        return name.text();
    }
}
