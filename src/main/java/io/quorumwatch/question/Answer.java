package io.quorumwatch.question;

import io.quorumwatch.bus.Word;
import io.quorumwatch.catalogue.Question;
import java.util.List;

/**
 * The answer to one question.
 *
 * @param reasons what is wrong or, for an unknown answer, what is needed; empty for a yes
 */
public record Answer(Question question, State state, List<String> reasons) {

    /** Where the evidence differs, the later constant applies. */
    public enum State implements Word {
        YES,
        UNKNOWN,
        /** A lesser fault is active, or a fault is not confirmed yet or has only just ended. */
        WARNING,
        NO
    }
}
