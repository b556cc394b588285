package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CONNECTIONS_FAILING;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** True for a member that responds on a kept-alive connection, but accepts no new one or has no room for one. */
final class ConnectionsFailing implements ScrapedMemberRule {

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        MemberReading reading = member.page();
        if (reading == null || !member.seen(now)) {
            findings.reportUnknown(CONNECTIONS_FAILING, member.name(), member.whyUnseen(), Map::of);
            return;
        }
        Connection connection = reading.status().connection();
        RequestFailure failure = connection == null ? null : connection.cause();
        double headroom = reading.signals().get(Signal.CONNECTION_HEADROOM);
        boolean failing = failure != null || headroom <= 0;
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("failure", failure == null ? null : failure.reason().word())
                .with("error", failure == null ? null : failure.message())
                .with("accepting", (connection != null && !failing) ? true : null)
                .with("unanswered", (failure != null && isUnanswered(failure)) ? true : null)
                .number("connection_headroom", headroom)
                .get();
        if (failure != null && failure.kind().isLocal() && !(headroom <= 0)) {
            findings.reportTrue(
                    CONNECTIONS_FAILING, reading.member(), reading.answeredAt(), Severity.WARNING, evidence);
        } else {
            findings.reportSeen(failing, CONNECTIONS_FAILING, reading.member(), reading.answeredAt(), evidence);
        }
    }

    /** The kernel queues connections that a process cannot accept, so they hang. A rejected certificate or client fails at once. */
    private static boolean isUnanswered(RequestFailure failure) {
        return failure.kind() == RequestFailure.Kind.TIMEOUT || failure.kind() == RequestFailure.Kind.CONNECT_TIMEOUT;
    }
}
