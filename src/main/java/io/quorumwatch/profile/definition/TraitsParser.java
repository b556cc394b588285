package io.quorumwatch.profile.definition;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Layers;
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

/** Parses the terminology, capabilities, Java rules and topology of a profile. */
final class TraitsParser {

    private TraitsParser() {}

    static Catalogue.Traits parse(
            Layers layers, Map<String, List<String>> families, Set<String> roles, Set<String> groupRoles) {
        Topology topology = layers.last("topology", node -> node.oneOf(List.of(Topology.values()), Topology.MESH))
                .orElse(Topology.MESH);
        Map<String, List<String>> metrics = new HashMap<>(families);
        if (topology != Topology.MESH
                || layers.lastItems("peers", table -> table.has("healthy")).contains(true)) {
            metrics.putIfAbsent(Signal.BONDS.word(), List.of());
        }
        return new Catalogue.Traits(
                terminology(layers),
                Set.copyOf(layers.allItems("capabilities", ProfileNode::text)),
                metrics,
                layers.allItems("java-rules", TraitsParser::rulesClass).stream()
                        .distinct()
                        .toList(),
                layers.last("verbose-logs", TraitsParser::line).orElse(null),
                topology,
                ServiceParser.parse(layers, roles, groupRoles));
    }

    private static Terminology terminology(Layers layers) {
        Map<String, String> nouns = new HashMap<>(Terminology.DEFAULT.nouns());
        layers.errors().forEach(layers.merged("terminology"), (term, noun) -> {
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

    private static String rulesClass(ProfileNode name) {
        if (!JavaRules.isRulesClass(ProfileClasses.load(name))) {
            throw name.invalid(
                    "a public class that implements Rules and has a public constructor that takes a WatchPlan");
        }
        return name.text();
    }
}
