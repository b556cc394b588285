package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.profile.reading.ClockSkews;
import java.util.Optional;

/** The clocks that the agent has measured as wrong. As evidence they do not wait for the pending period of their alert. */
final class WrongClocks {

    private static final String CONDITION = "clock-skewed";

    private WrongClocks() {}

    /** How far the member's clock is from the others, such as "40 d"; empty unless that exceeds the limit of {@code clock-skewed}. */
    static Optional<String> offset(CaseFile file, MemberCase member) {
        double seconds = member.history().observed().signals().get(ClockSkews.SIGNAL);
        boolean wrong = member.answers()
                && file.plan().enabled().stream()
                        .anyMatch(condition -> condition.key().equals(CONDITION))
                && seconds > file.plan().threshold(CONDITION);
        return wrong ? Optional.of(Durations.format(Math.round(seconds * 1000))) : Optional.empty();
    }

    /** The step of a cause that a wrong clock can have, with the first server that has one. */
    static Step step(String cause, CaseFile file) {
        return file.committee().stream()
                .flatMap(server ->
                        offset(file, server)
                                .map(offset -> Step.of(cause, server).with("offset", offset))
                                .stream())
                .findFirst()
                .orElseGet(() -> Step.of(cause));
    }
}
