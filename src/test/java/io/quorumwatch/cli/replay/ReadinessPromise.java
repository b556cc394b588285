package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that a member which stays unready, or fails again within a minute, is part of an incident within three minutes. */
public final class ReadinessPromise {

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    private record Member(String cluster, String name) {}

    private record Trouble(Instant first, Instant last, boolean notified) {}

    private final Map<Member, Trouble> troubles = new HashMap<>();
    private final Map<String, List<IncidentCondition>> firing = new HashMap<>();

    public void add(Incident incident) {
        firing.put(
                incident.watched(),
                incident.conditions().stream().filter(IncidentCondition::firing).toList());
    }

    public void check(ClusterState state) {
        Instant now = state.reading().answeredAt();
        String cluster = state.plan().watched();
        for (ObservedMember observed : state.members()) {
            Serving serving = state.serving(observed.name(), now);
            if (!serving.fails() || serving.reason() == Serving.Reason.LEARNER) {
                continue;
            }
            Member member = new Member(cluster, observed.name());
            Trouble known = troubles.get(member);
            if (known == null || now.isAfter(known.last().plus(RECOVERY))) {
                known = new Trouble(now, now, false);
            }
            // Without a leader, the fault is the cluster's.
            boolean notified = known.notified()
                    || firing.getOrDefault(cluster, List.of()).stream()
                            .anyMatch(condition -> condition.subject() == null
                                    ? serving.reason() == Serving.Reason.NO_LEADER
                                    : condition.subject().equals(member.name()));
            troubles.put(member, new Trouble(known.first(), now, notified));
            Duration allowed = observed.signals().isFalse(Signal.IN_GROUP)
                    ? BOUND.plus(state.plan().periods().bootsWithin()).minusMinutes(2)
                    : BOUND;
            assertThat(notified || !now.isAfter(known.first().plus(allowed)))
                    .as(
                            "%s has been %s since %s, and nothing is notified at %s",
                            member, serving.label(), known.first(), now)
                    .isTrue();
        }
    }
}
