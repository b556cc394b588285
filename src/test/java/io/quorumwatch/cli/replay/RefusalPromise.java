package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.restart.RestartAdvice;
import java.util.regex.Pattern;

/** Every refusal has a way on: it says when it ends or what to do, and sends nobody back to the same command or to a built-in profile. */
public final class RefusalPromise {

    private static final Pattern WAY_ON = Pattern.compile(
            "(?i)this ends|until| first\\b|without approval|\\b(run `|check its|give each|set the|retry after|restore any)");
    private static final Pattern DEAD_END = Pattern.compile("safe-to-restart|in the profile|Next step");

    private RefusalPromise() {}

    public static void check(RestartAdvice advice, boolean userProfile) {
        if (!advice.safe()) {
            String message = userProfile ? advice.message().replace("Define it in the profile", "") : advice.message();
            assertThat(message).containsPattern(WAY_ON).doesNotContainPattern(DEAD_END);
        }
    }

    /** A refusal can refer to the incident, so a procedure that reports one must not refer back. */
    public static void check(Incident incident) {
        for (Situation situation : incident.situations()) {
            int refusal = situation.next().indexOf(Procedures.REFUSAL);
            if (refusal >= 0) {
                assertThat(situation.next().substring(refusal + Procedures.REFUSAL.length()))
                        .containsPattern(WAY_ON)
                        .doesNotContainPattern(DEAD_END);
            }
        }
    }
}
