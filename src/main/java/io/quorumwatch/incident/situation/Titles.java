package io.quorumwatch.incident.situation;

import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Candidate;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.picture.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The title of a match, from the source that its row names, and the sentence that may follow it. */
record Titles(Scene scene, Match match) {

    /** Returns null where the incident's facts state what is observed. */
    @Nullable
    String title() {
        return switch (match.row().title()) {
            case HEADLINE -> isStated() ? headline() : null;
            case OWN -> ownTitle();
            case RESTARTS -> restarts();
            case OBSERVED -> null;
        };
    }

    @Nullable
    String fact() {
        if (SituationTable.mayGuess(match.row().name()) && !isStated()) {
            return "A guess: " + headline() + ".";
        }
        // An urgent step may stop the member, and a warning about quorum would make its reader hesitate.
        return match.isUrgent(scene) ? null : lostVotes();
    }

    /** Autopilot takes the vote of a failing server. All remaining voters are then up, so their count does not show the risk. */
    private @Nullable String lostVotes() {
        ClusterState state = scene.file().state();
        Membership membership = state.membership();
        Quorum quorum = state.picture(scene.now()).quorum();
        List<String> members = match.subjects().stream()
                .filter(name -> membership.group().contains(name)
                        && !membership.voters().contains(name))
                .toList();
        int voters = quorum.voters().total();
        boolean needsAll = voters == quorum.voters().majority()
                && voters == quorum.voters().joined();
        if (members.isEmpty()
                || !membership.listed()
                || !quorum.applies()
                || !needsAll
                || scene.isDown()
                || !state.service(scene.now()).serves()) {
            return null;
        }
        return Prose.list(members) + (members.size() == 1 ? " has" : " have")
                + " no vote, and one more failure would lose quorum.";
    }

    /** A closed port alone does not show that a process has stopped, because a firewall or another listen address looks the same. */
    private boolean isStated() {
        Candidate first = match.findings().get(0);
        if (first.is(Cause.MEMBER_STOPPED)
                && scene.members(IncidentFact.Kind.REFUSING).toList().containsAll(match.subjects())
                && !scene.members(IncidentFact.Kind.LOST_BY_PEERS).toList().containsAll(match.subjects())) {
            return false;
        }
        return first.isProven()
                || (first.basis() != Basis.NONE && (first.restatesCondition() || scene.isPending(first)));
    }

    /** A runbook can say why its member was fenced. */
    private @Nullable String ownTitle() {
        String key = headlines().keyOf(match.findings().get(0), scene.file());
        return render(
                key.endsWith(Runbook.STOPPED) ? key : "situation." + match.row().name());
    }

    private @Nullable String headline() {
        Candidate first = match.findings().get(0);
        return first.is(Condition.CRASH_LOOP.key())
                ? restarts()
                : render(headlines().keyOf(first, scene.file()));
    }

    /** For example, "m1 restarted twice in 6 minutes". Starts that fail before the member responds are not counted exactly. */
    private @Nullable String restarts() {
        List<Instant> starts = scene.starts(match.findings().get(0));
        if (starts.size() < 2 || match.findings().size() > 1) {
            return render(Condition.CRASH_LOOP.key());
        }
        long minutes =
                Duration.between(starts.get(0), starts.get(starts.size() - 1)).toMinutes() + 1;
        return Prose.list(match.subjects()) + " restarted " + (starts.size() == 2 ? "twice" : starts.size() + " times")
                + " in " + (minutes == 1 ? "a minute" : minutes + " minutes");
    }

    private @Nullable String render(String key) {
        return headlines()
                .render(
                        scene.file(),
                        key,
                        match.subjects(),
                        match.findings().get(0).step().details(),
                        Phase.PRESENT);
    }

    private Headlines headlines() {
        return Headlines.of(scene.file().plan().catalogue());
    }
}
