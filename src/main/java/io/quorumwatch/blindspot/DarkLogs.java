package io.quorumwatch.blindspot;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds voters whose log is not followed, cannot be read or is not verbose enough. */
final class DarkLogs {

    private static final List<String> NEED_A_LOG =
            BlindSpots.keys(Condition.PARTICIPANTS_ZERO, Condition.ATTESTATION_REFUSED, Condition.ESCALATION);
    private static final List<String> NEED_A_VERBOSE_LOG = BlindSpots.keys(
            Condition.PARTITION, Condition.BOND_MISSING, Condition.ELECTION_FRUITLESS, Condition.ATTESTATION_REFUSED);

    private DarkLogs() {}

    /** Applies only to profiles whose diagnosis depends on logs: those with rounds or {@code verbose-logs}. */
    static List<BlindSpot> of(CaseFile file, Instant now) {
        WatchPlan plan = file.plan();
        String verboseLogs = plan.catalogue().verboseLogs();
        if (verboseLogs == null && !plan.terms().expectsRounds()) {
            return List.of();
        }
        List<BlindSpot> spots = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            String name = member.name();
            if (member.log().lostFor() != null) {
                spots.add(new BlindSpot(
                        plan.watched(),
                        name,
                        NEED_A_LOG,
                        "its log cannot be read any more: " + member.log().lostFor(),
                        "Fix the log source of " + name + ". The agent keeps retrying."));
            } else if (!member.log().followed()) {
                spots.add(new BlindSpot(plan.watched(), name, NEED_A_LOG, "its log is not read", configure(name)));
            } else if (member.log().isQuiet(now)) {
                spots.add(new BlindSpot(
                        plan.watched(),
                        name,
                        NEED_A_VERBOSE_LOG,
                        "its log has no lines about elections and "
                                + plan.catalogue().term("links"),
                        plan.text()
                                .render(
                                        Objects.requireNonNullElse(verboseLogs, "Enable debug logging on {member}."),
                                        name)));
            }
        }
        return spots;
    }

    static String configure(String member) {
        return "Configure a log source for " + member + " (logs: journal, gateway, file or push).";
    }
}
