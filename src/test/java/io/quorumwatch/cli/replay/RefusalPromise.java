package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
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
        if (advice.reason() == RestartAdvice.Reason.DATA_AT_RISK) {
            assertThat(advice.explanation().split("(?<=\\.) (?!Then )"))
                    .as("only what a person knows and the agent cannot may overrule the protection of data")
                    .filteredOn(sentence -> sentence.contains("without approval"))
                    .allMatch(sentence -> sentence.startsWith("If "));
        }
    }

    /** A refusal never asks for a setting that is already made. */
    public static void checkSettings(RestartAdvice advice, WatchPlan plan) {
        if (!advice.safe() && plan.saysCommitteeSize()) {
            assertThat(advice.explanation()).doesNotContain("set the committee-size");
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
