package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A chart that a profile declares for the web UI.
 *
 * @param signal the signal of a {@code SIGNAL} or {@code RATE} chart; otherwise empty
 * @hidden
 */
public record Chart(String key, String title, Unit unit, Value value, String signal) {

    private static final int MAX_CHARTS = 8;
    private static final List<Value> COMPUTED =
            List.of(Value.LAG, Value.ROUND_AGE, Value.ROUND_INTERVAL, Value.ROUND_PARTICIPANTS);

    /** How values are formatted. */
    public enum Unit implements Word {
        NUMBER,
        SECONDS,
        BYTES
    }

    /** What is plotted: a signal, its increase per second, or a value that the built-in rules compute. */
    public enum Value implements Word {
        SIGNAL,
        RATE,
        LAG,
        ROUND_AGE,
        ROUND_INTERVAL,
        ROUND_PARTICIPANTS;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The charts of a profile, inherited ones first. */
    public static List<Chart> of(Catalogue catalogue) {
        return Declarations.of(catalogue).charts();
    }

    static List<Chart> parseAll(Layers layers, Catalogue catalogue) {
        Map<String, Chart> charts = new LinkedHashMap<>();
        for (ProfileNode file : layers.files()) {
            layers.forEach(file.get("charts"), (key, node) -> {
                if (node.isMap()) {
                    charts.put(key, parse(key, node, catalogue));
                } else if (node.isAbsent() || node.flag()) {
                    throw node.invalid("a mapping, or off");
                } else if (charts.remove(key) == null) {
                    throw node.unknown("chart", key, charts.keySet());
                }
            });
            if (charts.size() > MAX_CHARTS) {
                throw file.get("charts")
                        .invalid("too many charts", "at most " + MAX_CHARTS + ", including inherited ones");
            }
        }
        return List.copyOf(charts.values());
    }

    private static Chart parse(String key, ProfileNode node, Catalogue catalogue) {
        node.allowOnly("title", "unit", "signal", "rate", "computed");
        if (Stream.of("signal", "rate", "computed").filter(node::has).count() != 1) {
            throw node.invalid("exactly one of signal, rate and computed");
        }
        String title = node.get("title").text();
        Unit unit = node.get("unit").oneOf(List.of(Unit.values()), Unit.NUMBER);
        if (node.has("computed")) {
            return new Chart(key, title, unit, node.get("computed").oneOf(COMPUTED, Value.LAG), "");
        }
        Value value = node.has("rate") ? Value.RATE : Value.SIGNAL;
        ProfileNode signal = node.get(value.word());
        if (!catalogue.hasSignal(signal.text())) {
            throw signal.unknown("signal", signal.text(), List.of());
        }
        return new Chart(key, title, unit, value, signal.text());
    }
}
