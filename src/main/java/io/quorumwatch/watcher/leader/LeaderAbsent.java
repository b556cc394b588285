package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.LEADER_ABSENT;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Vacancy;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * True when no member leads: none reports being the leader, and no follower reports having one. It stays true while new leaders keep falling.
 * It is unknown while a leader could be among the members that the agent cannot see; {@link Leadership} weighs those witnesses.
 */
record LeaderAbsent(StartUpHistory startUp) implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = startUp.picture(now, view);
        Leadership leadership = picture.leadership();
        Supplier<Map<String, Object>> evidence =
                () -> LeaderEvidence.of(view, picture).get();
        UnknownReason doubt = leadership.doubt();
        if (leadership.exists()) {
            // Leaders that keep falling, and one that stalled followers only remember, do not end the absence.
            boolean lacking = view.state().lacksLeader(now) && !leadership.has(Leadership.Sign.ADVANCES);
            findings.reportSeen(lacking, LEADER_ABSENT, null, now, evidence);
        } else if (doubt != null) {
            findings.reportUnknown(LEADER_ABSENT, null, doubt, evidence);
        } else if (mayBeElection(leadership.vacancy(), view.plan().cadence())) {
            findings.reportUnknown(LEADER_ABSENT, null, UnknownReason.NEEDS_TIME, evidence);
        } else {
            findings.reportTrue(LEADER_ABSENT, null, Objects.requireNonNullElse(leadership.since(), now), evidence);
        }
    }

    /**
     * An extra scrape and a scheduled one can both fall into one election. At a long interval, the pending period would then end before the
     * next scrape has shown the new leader.
     */
    private static boolean mayBeElection(@Nullable Vacancy vacancy, Cadence cadence) {
        return cadence.spansElection()
                && vacancy != null
                && vacancy.provenUntil() != null
                && vacancy.proven().plus(Cadence.JITTER).compareTo(cadence.electionTime()) < 0;
    }
}
