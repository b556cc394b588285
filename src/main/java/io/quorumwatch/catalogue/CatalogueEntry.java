package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One condition as a profile describes it. The texts are templates for {@link ConditionText}.
 *
 * @param blindSpot how to supply a missing input; null to derive the advice from {@code needs}
 * @param explains the keys of the conditions that this one can cause
 * @param needs the names of the signals that it requires
 * @param rule null if the condition is evaluated in Java
 * @param secondOpinion whether failed scrapes alone can cause it, so that a fleet ignores it from an agent that is cut off
 * @hidden
 */
public record CatalogueEntry(
        ConditionSpec spec,
        Availability availability,
        String summary,
        String description,
        @Nullable String remedy,
        @Nullable String blindSpot,
        List<String> explains,
        List<String> needs,
        @Nullable ThresholdRule rule,
        boolean secondOpinion,
        WorsenedByRestart worsenedByRestart) {

    public CatalogueEntry {
        explains = List.copyOf(explains);
        needs = List.copyOf(needs);
    }

    /** Creates an entry that takes {@code secondOpinion} from the built-in condition, and has none otherwise. */
    public CatalogueEntry(
            ConditionSpec spec,
            Availability availability,
            String summary,
            String description,
            @Nullable String remedy,
            @Nullable String blindSpot,
            List<String> explains,
            List<String> needs,
            @Nullable ThresholdRule rule) {
        this(
                spec,
                availability,
                summary,
                description,
                remedy,
                blindSpot,
                explains,
                needs,
                rule,
                spec instanceof Condition builtIn && builtIn.secondOpinion(),
                spec instanceof Condition builtIn ? WorsenedByRestart.of(builtIn) : WorsenedByRestart.ANY);
    }

    /** The defaults of a built-in condition. */
    public static CatalogueEntry of(Condition condition) {
        List<String> needs = Arrays.stream(Signal.values())
                .filter(signal -> SignalNeeds.blindedWithout(signal).contains(condition))
                .map(Signal::word)
                .toList();
        return new CatalogueEntry(
                condition,
                condition.availability(),
                condition.summaryTemplate(),
                Explanation.template(condition),
                null,
                null,
                List.of(),
                needs,
                DefaultRules.of(condition));
    }
}
