package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.Departures;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Processes that are not there: stopped, or never there. */
final class AbsenceDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            hypotheses.add(hasLeft(member) ? left(member) : stopped(file, member, now));
            hypotheses.add(neverJoined(file, member, now));
        }
        return hypotheses;
    }

    /** A graceful leave begins some seconds before the process exits. Any response with an error is from a later process. */
    private static boolean hasLeft(MemberCase member) {
        return member.history().observed().signals().get(Departures.LEAVING) == 1
                && !ProcessFacts.respondsWithError(member)
                && !member.isRelinked()
                && !isHidden(member);
    }

    /** The incident's facts then say that it runs. */
    static boolean isHidden(MemberCase member) {
        return member.presence().kind() == Presence.Kind.HIDDEN;
    }

    private static Hypothesis left(MemberCase member) {
        Fact announced = Fact.observed(() -> member.name() + " announced a graceful leave");
        return Hypothesis.proven(
                Cause.MEMBER_STOPPED, member.name(), List.of(announced), () -> Step.of("member-stopped.left", member));
    }

    private static String howItIsGone(MemberCase member) {
        String pod = PodDiagnosis.describe(member);
        if (pod != null) {
            return pod;
        }
        Instant since = member.sameFailureSince();
        if (member.lostItsName()) {
            return "its host name has not resolved since " + time(since);
        }
        return member.gone()
                ? "its port has refused connections since " + time(since)
                : "a proxy accepts connections but cannot reach it: "
                        + member.look().failureText();
    }

    private static Hypothesis stopped(CaseFile file, MemberCase member, Instant now) {
        String name = member.name();

        boolean standIn = !member.gone() && member.presence().hasEnded();
        // Who has no bonds leaves no peers who could tell.
        boolean untold = !member.inCommittee()
                && member.presence().has(Presence.Witness.STAND_IN)
                && file.committee().stream().anyMatch(MemberCase::answers);
        Fact refuses = Fact.of(
                Truth.seen(member.looked(), member.gone() || standIn || untold),
                () -> name + ": " + howItIsGone(member),
                () -> name + ": its port no longer refuses connections",
                () -> name + " has not been scraped yet");
        Fact wasThere = Fact.of(
                member.everStarted(),
                () -> name + " was running before",
                () -> name + " has not been seen running since monitoring began");
        List<Fact> required = new ArrayList<>(List.of(refuses));
        if (untold) {
            required.add(Fact.unknown(
                    () -> "whether " + name + " has stopped or is only unreachable (no peer reports on it)"));
        }
        boolean kept = isHidden(member);
        // Who was missing from the beginning and comes up is among its peers a moment before its own page is looked at
        // again.
        boolean comes =
                !member.everStarted() && file.beginning().seen(file) && PeerFacts.shownTo(file, member) != Truth.FALSE;
        if (kept || comes) {
            required.add(Fact.unknown(() ->
                    "whether " + name + " is running: its port refuses connections, but " + signOfLife(file, member)));
        }
        boolean tooEarly = wasThere.isTrue() && PeerFacts.keptSoFar(member);
        if (tooEarly) {
            // That it ran before tells nothing of a page that alone is gone.
            required.add(wasThere);
        }
        List<Fact> supporting = new ArrayList<>(List.of(tooEarly ? PeerFacts.awaitsTimeout(file, member) : wasThere));
        if (file.plan().timing(Condition.BOND_MISSING) != null) {
            supporting.addAll(PeerFacts.witnessedLoss(file, member));
        }
        Truth removed = PeerFacts.removed(file, member);
        if (removed == Truth.TRUE) {
            supporting.add(Fact.observed(() -> name + " was removed from the cluster: the leader no longer lists it"));
        }
        boolean voter = !file.state().membership().listed()
                || file.state().membership().voters().contains(name);
        // A restarted agent does not know the id of a lost voter, so it cannot show the removal.
        boolean mayBeLost = !voter
                && member.inCommittee()
                && file.plan().cluster().discover() != null
                && file.plan().catalogue().topology() != Topology.EXTERNAL;
        String unconfirmed = mayBeLost && !kept ? "member-stopped.unlisted" : "member-stopped.unconfirmed";
        String remedy;
        if (removed == Truth.TRUE) {
            remedy = "member-stopped.removed";
        } else if (!kept && ProcessFacts.fatalError(member) != null) {
            remedy = "member-stopped.fatal";
        } else {
            remedy = kept || !member.everStarted() ? unconfirmed : Cause.MEMBER_STOPPED;
        }
        return new Hypothesis(
                        Cause.MEMBER_STOPPED,
                        name,
                        required,
                        supporting,
                        standIn
                                ? List.of(runsElsewhere(file, member))
                                : List.of(ProcessFacts.answersUnusably(member), runsElsewhere(file, member)),
                        () -> QuorumFacts.withNeededVoters(
                                Step.of(remedy, member)
                                        .with("votes", file.state().membership().votes())
                                        .with("maybe_removed", removed == Truth.UNKNOWN)
                                        .with("voter", voter),
                                file,
                                now))
                // A port that never accepted a connection may be the wrong one, and peers that keep their links may
                // still reach it.
                .provenIf(!tooEarly
                        && (wasThere.isTrue()
                                || removed == Truth.TRUE
                                || PodDiagnosis.describe(member) != null
                                || file.state().picture(now).presence(name).kind() == Presence.Kind.STOPPED));
    }

    private static String signOfLife(CaseFile file, MemberCase member) {
        if (PeerFacts.keptTo(member)) {
            return "its peers have kept their " + file.term("links") + " to it";
        }
        return member.presence().has(Presence.Witness.CHECK_PASSES)
                ? "its client check passes"
                : "peers report " + file.term("links") + " to it";
    }

    private static Fact runsElsewhere(CaseFile file, MemberCase member) {
        return Fact.of(
                member.isRelinked(),
                () -> "all peers have " + file.term("links") + " to " + member.name() + " again",
                () -> "not all peers have " + file.term("links") + " to " + member.name() + " again");
    }

    /** It was never there, or it answers and has never been in the committee while the others are. */
    private static Hypothesis neverJoined(CaseFile file, MemberCase member, Instant now) {
        String name = member.name();
        boolean absent = member.looked() && !member.answers() && !member.look().isUnusable() && !member.everStarted();
        boolean begun = file.beginning().seen(file);
        boolean outside = member.inCommittee()
                && member.outsideFor(ProcessFacts.JOINS_WITHIN, now)
                && !member.participation().everLinked()
                && !member.participation().everInGroup();
        Truth shown = PeerFacts.shownTo(file, member);
        // A pod that is replaced at another address has no history, but the approval shows that it was a member.
        boolean replaced = PlannedWork.at(file, now).underWay().stream()
                .anyMatch(work -> work.restart() && work.members().contains(name));
        boolean never = (absent || outside) && !replaced;
        // Of whom the committee began without, some peers show bonds a moment before it answers: it only comes up now.
        boolean comes = absent && begun && shown == Truth.UNKNOWN;
        Fact neverSeen = Fact.of(
                never && shown != Truth.FALSE && !comes
                        ? shown == Truth.TRUE ? Truth.FALSE : Truth.UNKNOWN
                        : Truth.seen(member.looked(), never),
                () -> absent
                        ? name + " has not responded since monitoring began"
                        : name + " has been running outside the " + file.term("cluster") + " since "
                                + time(member.outsideSince()) + " and has never had a "
                                + file.term("link"),
                () -> member.inCommittee() && (member.participation().everLinked() || never)
                        ? name + " has joined the " + file.term("cluster")
                        : name + " has been seen running",
                () -> never
                        ? "whether " + name + " ever joined: its peers disagree"
                        : name + " has not been scraped yet");
        Fact othersRun = absent
                ? Fact.of(
                        file.committee().stream().anyMatch(MemberCase::answers),
                        () -> "other members respond",
                        () -> "no other member responds either")
                : Fact.of(
                        file.joined() >= file.majority(),
                        () -> "a majority has joined",
                        () -> "the others have not joined either");
        Fact startSeen = Fact.of(
                absent && begun,
                () -> "the " + file.term("cluster") + " started without " + name,
                () -> "the " + file.term("cluster") + " was not seen starting without " + name);
        List<Fact> required = new ArrayList<>(List.of(neverSeen, othersRun));
        if (absent && member.look().isSilent() && !begun) {
            // Whoever takes connections runs; it may have done so for long, and stand still since before the watch
            // began.
            required.add(Fact.unknown(() -> "whether " + name + ", which accepts connections, had joined earlier"));
        }
        return new Hypothesis(
                        Cause.MEMBER_NEVER_JOINED,
                        name,
                        required,
                        List.of(startSeen),
                        List.of(),
                        () -> Step.of(
                                !absent
                                        ? Cause.MEMBER_NEVER_JOINED
                                        : member.look().isSilent()
                                                ? "member-never-joined.silent"
                                                : "member-never-joined.absent",
                                member))
                .provenIf(startSeen.isTrue() && member.gone() && !isHidden(member));
    }
}
