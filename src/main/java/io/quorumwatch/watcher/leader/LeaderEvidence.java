package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Vacancy;
import io.quorumwatch.watcher.rule.Evidence;
import java.util.Objects;

/** The evidence that {@link LeaderAbsent} and {@link LeaderMultiple} share. */
final class LeaderEvidence {

    private LeaderEvidence() {}

    static Evidence of(ClusterView view, Picture picture) {
        Leadership leadership = picture.leadership();
        Vacancy vacancy = leadership.vacancy();
        Evidence evidence = new Evidence()
                .with(Figures.LEADERS, leadership.leaders().stream().sorted().toList())
                .with(Figures.LEADER, leadership.leader())
                .number(Figures.COMMITTEE_SIZE, view.committeeSize())
                .with("leaderless_since", vacancy == null ? null : vacancy.since());
        if (leadership.kind() == Leadership.Kind.SEVERAL) {
            for (String leader : leadership.leaders()) {
                Signals signals = Objects.requireNonNull(view.member(leader)).signals();
                evidence = evidence.number(
                                "bonds_of_" + leader,
                                picture.links().reportOf(leader).count())
                        .number("commit_index_of_" + leader, signals.get(Signal.COMMIT_INDEX));
            }
        }
        return evidence;
    }
}
