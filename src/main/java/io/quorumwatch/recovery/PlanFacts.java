package io.quorumwatch.recovery;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Data;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.catalogue.runbook.ShellText;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.recovery.Survey.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** States what a plan keeps and what it may lose. */
record PlanFacts(Survey survey, Data data) {

    List<String> of(Loss loss, ClusterSnapshot cluster) {
        List<String> facts = new ArrayList<>();
        boolean losesWrites =
                loss != Loss.REPLACE && !survey.where(Member::lost).isEmpty();
        if (loss == Loss.NO_SURVIVOR) {
            facts.add(backup(cluster) + " A backup lacks every write since it was taken.");
        } else if (loss != Loss.REPLACE) {
            survey.survivors().forEach(member -> position(member).ifPresent(facts::add));
        }
        List<String> unconfigured = survey.known().unconfigured();
        if (loss != Loss.REPLACE && !unconfigured.isEmpty()) {
            facts.add("The cluster has also listed " + ShellText.oneLine(Prose.list(unconfigured))
                    + ", which the agent cannot match with its configuration. The newest data may be there.");
        }
        if (losesWrites && loss != Loss.NO_SURVIVOR) {
            facts.add(
                    gap() + " More may be lost, because members can acknowledge writes after the agent's last scrape.");
            if (mayLagBehindLost() || isBackupNewerThanKnowledge(cluster)) {
                facts.add("A backup may have writes that no survivor has, so check that before you begin. "
                        + backup(cluster));
            }
        }
        for (Member member : survey.where(Member::lost)) {
            if (member.sight() == Sight.EMPTY) {
                facts.add(member.name()
                        + " runs without the cluster's data. Anything that clients wrote to it is not kept.");
            } else if (loss == Loss.REPLACE && member.known().seenAt() == null) {
                facts.add("The agent has never seen the data of " + member.name()
                        + ". If the others may have started empty, check"
                        + " that they have your data before you replace it.");
            } else if (loss == Loss.REPLACE) {
                facts.add(member.name() + " was last seen at "
                        + survey.dated(member.known().seenAt()) + ".");
            }
        }
        if (losesWrites && survey.majority() > 0 && survey.known().ledAt() != null) {
            facts.add(
                    "The member list, and the ids and addresses of members that do not respond, were last confirmed at "
                            + survey.dated(survey.known().ledAt()) + ".");
        }
        if (!survey.where(member -> member.lost() && member.sight() == Sight.SILENT)
                .isEmpty()) {
            facts.add(Refusals.PARTITION);
        }
        return facts;
    }

    /** Which survivor the plan continues from, where that matters. */
    Optional<String> choice(Loss loss, Plan plan, Member source) {
        return loss == Loss.REPLACE || loss == Loss.NO_SURVIVOR
                ? Optional.empty()
                : Optional.of(describeChoice(loss, plan, source));
    }

    private String describeChoice(Loss loss, Plan plan, Member source) {
        List<Member> survivors = survey.survivors();
        if (survivors.size() == 1) {
            return source.name() + " is the only survivor.";
        }
        String names = Prose.list(Survey.names(survivors));
        if (plan.byElection()) {
            return names + " survive. The election will choose between them.";
        } else if (loss == Loss.FIND_NEWEST) {
            return names + " survive, and the agent cannot tell which is newest.";
        }
        String choice = names + " survive. The plan continues from " + source.name();
        Member highest = survey.highestSurvivor().orElse(source);
        if (highest.hasFallen() && highest.highestPosition() > source.highestPosition()) {
            return choice + ", but " + highest.name() + " may have newer data. To continue from it instead, add --from "
                    + highest.name() + ".";
        }
        return choice
                + (Survey.areComparable(survivors, data) && !source.hasFallen()
                        ? ", which shows the newest data."
                        : ".");
    }

    private Optional<String> position(Member member) {
        if (member.hasFallen()) {
            return Optional.of(
                    member.name() + " reports " + data.name() + " " + member.position() + ", but the agent saw it at "
                            + member.highestPosition() + ", at "
                            + survey.dated(member.known().seenAt())
                            + ". Its files may still have the difference, because a restart can hide data that is not applied yet.");
        } else if (member.position() != null) {
            return Optional.of(member.name() + " is at " + data.name() + " " + member.position() + ".");
        }
        return Optional.ofNullable(member.known().position()).map(position -> lastSeen(member) + ".");
    }

    private String lastSeen(Member member) {
        return member.name() + " was at " + data.name() + " " + member.known().position() + " when last seen, at "
                + survey.dated(member.known().seenAt());
    }

    private String gap() {
        Optional<Member> furthest = furthest(survey.where(Member::lost));
        Optional<Member> kept = furthest(survey.survivors());
        if (furthest.isEmpty()) {
            return "The agent has not seen how far the lost members were.";
        } else if (kept.isEmpty()) {
            return lastSeen(furthest.get()) + ".";
        }
        long ahead = lastPosition(furthest.get()) - lastPosition(kept.get());
        if (ahead <= 0) {
            return lastSeen(furthest.get()) + ", and no lost member was seen ahead of "
                    + kept.get().name() + ".";
        }
        return lastSeen(furthest.get()) + ": " + (data.unit() == null ? "" : ahead + " " + data.unit() + " ")
                + "ahead of " + (kept.get().position() == null ? "the last known position of " : "")
                + kept.get().name() + ".";
    }

    /** Whether a lost member was seen ahead of the survivors, or the agent lacks the positions to compare them. */
    private boolean mayLagBehindLost() {
        Optional<Member> lost = furthest(survey.where(Member::lost));
        Optional<Member> kept = furthest(survey.survivors());
        return lost.isEmpty() || kept.isEmpty() || lastPosition(lost.get()) > lastPosition(kept.get());
    }

    private static Optional<Member> furthest(List<Member> members) {
        return members.stream()
                .filter(member -> member.known().position() != null)
                .max(Comparator.comparingLong(PlanFacts::lastPosition));
    }

    private static long lastPosition(Member member) {
        return Objects.requireNonNull(
                member.survives() && member.hasFallen()
                        ? member.position()
                        : member.known().position());
    }

    /** The cluster may have gone on without the survivors while the agent was away. */
    private boolean isBackupNewerThanKnowledge(ClusterSnapshot cluster) {
        Instant backup = newestBackup(cluster).orElse(Instant.MIN);
        return survey.where(Member::lost).stream()
                .flatMap(member -> Stream.ofNullable(member.known().seenAt()))
                .allMatch(backup::isAfter);
    }

    private static Optional<Instant> newestBackup(ClusterSnapshot cluster) {
        return cluster.table().entries(ClusterOptions.Backup.CONDITION).stream()
                .flatMap(entry -> Stream.ofNullable(entry.verdict().time(Figures.LAST_BACKUP_AT)))
                .max(Comparator.naturalOrder());
    }

    private String backup(ClusterSnapshot cluster) {
        return newestBackup(cluster)
                .map(at -> "The newest backup is "
                        + survey.age(at) + " old, from "
                        + Survey.time(at) + ", as far as the agent knows.")
                .orElse("The agent knows of no backup.");
    }
}
