package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** States the figures in a verdict's evidence with their units, from the templates under a profile's {@code measurements}. */
public final class Measurements {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:([a-z-]+):)?([a-z][a-z0-9_]*)}");
    private static final String MEMBER = "member";

    private static final Map<String, DoubleFunction<String>> UNITS = Map.of(
            "seconds", value -> value < 10 ? number(value) + " s" : Durations.format(Math.round(value * 1000)),
            "bytes", value -> value < 1e6 ? number(value / 1e3) + " kB" : number(value / 1e6) + " MB",
            "percent", value -> number(value * 100) + "%",
            "per-minute", value -> number(value * 60) + " a minute");

    private final Map<String, String> templates = new HashMap<>();

    /** Parses the templates while the profile is loaded. */
    public Measurements(Layers layers) {
        for (ProfileNode file : layers.files()) {
            // A rule that replaces an inherited one may measure something else.
            file.get("rules").keys().forEach(templates::remove);
            layers.forEach(file.get("measurements"), (condition, text) -> templates.put(condition, read(text)));
        }
    }

    public static Measurements of(Catalogue catalogue) {
        return catalogue.section(Measurements.class, (layers, unused) -> new Measurements(layers));
    }

    private static String read(ProfileNode node) {
        PLACEHOLDER.matcher(node.text()).results().forEach(match -> {
            if (match.group(1) != null && !UNITS.containsKey(match.group(1))) {
                throw node.unknown("unit", match.group(1), UNITS.keySet());
            }
        });
        return node.text();
    }

    public boolean has(String condition) {
        return templates.containsKey(condition);
    }

    /** Returns the sentence; empty if the condition has no template, or the evidence lacks one of its figures. */
    public Optional<String> describe(Verdict verdict) {
        return Optional.ofNullable(templates.get(verdict.condition()))
                .filter(template -> PLACEHOLDER
                        .matcher(template)
                        .results()
                        .map(match -> match.group(2))
                        .allMatch(name -> name.equals(MEMBER)
                                ? verdict.subject() != null
                                : Double.isFinite(verdict.number(name))))
                .map(template -> PLACEHOLDER
                        .matcher(template)
                        .replaceAll(match -> Matcher.quoteReplacement(
                                match.group(2).equals(MEMBER)
                                        ? Objects.requireNonNull(verdict.subject())
                                        : UNITS.getOrDefault(
                                                        Objects.requireNonNullElse(match.group(1), ""),
                                                        Measurements::number)
                                                .apply(verdict.number(match.group(2))))));
    }

    /** Two significant digits, but all of a whole number. */
    private static String number(double value) {
        return Math.abs(value) >= 10
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
