package io.quorumwatch.cli.demo.simulation;

import io.quorumwatch.catalogue.Texts;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A named course of faults.
 *
 * @param name its name on the command line
 * @param description what it shows, for people
 * @param length when everything that it shows has been seen
 * @param steps what is done when, in order of time
 */
public record Scenario(String name, String description, Duration length, List<Step> steps) {

    /**
     * One step.
     *
     * @param after how long after the beginning
     * @param fault what is injected; null heals everything
     * @param targets whom it is done to, as {@link SimulatedCommittee#targets} understands them; a step whose target does not exist in a
     *     smaller committee is left out
     */
    public record Step(Duration after, @Nullable Fault fault, List<String> targets) {
        public Step {
            targets = List.copyOf(targets);
        }
    }

    public Scenario {
        steps = List.copyOf(steps);
    }

    /** The scenario of that name, or nothing. */
    public static Optional<Scenario> of(String name) {
        return ALL.stream().filter(scenario -> scenario.name.equals(name)).findFirst();
    }

    /** All scenarios, calmest first. */
    public static final List<Scenario> ALL = Texts.tree(Scenario.class, "scenarios.yaml").properties().stream()
            .map(entry -> new Scenario(
                    entry.getKey(),
                    entry.getValue().path("description").asText(),
                    Duration.ofSeconds(entry.getValue().path("seconds").asLong()),
                    JsonStreams.values(entry.getValue().path("steps"))
                            .map(step -> step(step.asText()))
                            .toList()))
            .toList();

    private static Step step(String text) {
        List<String> parts = List.of(text.split(" ", -1));
        Fault fault =
                parts.get(1).equals("heal") ? null : Fault.of(parts.get(1)).orElseThrow();
        return new Step(Duration.ofSeconds(Long.parseLong(parts.get(0))), fault, parts.subList(2, parts.size()));
    }
}
