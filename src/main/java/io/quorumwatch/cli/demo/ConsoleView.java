package io.quorumwatch.cli.demo;

import io.quorumwatch.cli.demo.simulation.ActiveFault;
import io.quorumwatch.cli.demo.simulation.Fault;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text that the console prints. */
final class ConsoleView {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The key of each fault, in the order of {@link Fault}. Digits choose a member; h, q and ? serve the console. */
    static final String FAULT_KEYS = "krpsctwonbam";

    private ConsoleView() {}

    /** The faults and their keys, one line each. */
    static String help(List<String> members) {
        StringBuilder text = new StringBuilder("Press a key to simulate a fault:\n");
        for (Fault fault : Fault.values()) {
            text.append("  " + FAULT_KEYS.charAt(fault.ordinal()) + "  " + fault.description() + "\n");
        }
        return text.append("  1-" + members.size() + "  Select the server for the next fault\n")
                .append("  h  Heal all faults    ?  Show keys    q  Quit")
                .toString();
    }

    /** A paragraph: an empty line, the time and the title, and the indented lines. */
    static String entry(Instant at, String title, List<String> lines) {
        return "\n" + TIME.format(at) + "  " + title
                + lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    static String faults(DemoState state) {
        return state.faults().isEmpty()
                ? entry(state.at(), "No fault is simulated any more.", List.of())
                : entry(
                        state.at(),
                        "Simulating",
                        state.faults().stream().map(ConsoleView::fault).toList());
    }

    private static String fault(ActiveFault active) {
        String targets = active.members().isEmpty() ? "" : " (" + String.join(", ", active.members()) + ")";
        return active.fault().description() + targets;
    }
}
