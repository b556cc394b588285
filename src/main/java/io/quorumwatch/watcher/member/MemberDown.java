package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.MEMBER_DOWN;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * True for a member after {@link Limit#FAILED_SCRAPES} consecutive failed scrapes, or after it has said for ten seconds that it is starting
 * or stopping. Once it fires, occasional responses do not resolve it.
 */
final class MemberDown implements ScrapedMemberRule {

    /** A watcher that starts together with its cluster gives members time to come up before it calls one down. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        boolean removed = view.state().membership().removed().contains(member.name());
        // Discovery needs a moment to drop a member that was removed on purpose.
        double limit = view.plan().limit(Limit.FAILED_SCRAPES) + (removed ? 1 : 0);
        Supplier<Map<String, Object>> evidence = () -> evidence(member);
        Instant since = member.failingSince();
        if (!member.looked()) {
            findings.reportUnknown(MEMBER_DOWN, member.name(), UnknownReason.NOT_LOOKED_YET, evidence);
        } else if (!view.picture(now).presence(member.name()).isInView()) {
            findings.reportFalse(MEMBER_DOWN, member.name(), evidence);
        } else if (since != null && member.page() == null && now.isBefore(since.plus(FIRST_ANSWER))) {
            findings.reportUnknown(MEMBER_DOWN, member.name(), UnknownReason.NOT_LOOKED_YET, evidence);
        } else if (since != null && member.failures() >= limit) {
            findings.reportTrue(MEMBER_DOWN, member.name(), since, evidence);
        } else if (since != null) {
            findings.reportUnsettled(MEMBER_DOWN, member.name(), since, evidence);
        } else if (!member.seen(now)) {
            findings.reportUnknown(MEMBER_DOWN, member.name(), UnknownReason.STALE, evidence);
        } else if (SelfReport.transition(member.observed()) != null) {
            Instant began = Objects.requireNonNullElse(
                    view.state().serving(member.name(), now).since(), now);
            if (now.isBefore(began.plus(FIRST_ANSWER))) {
                findings.reportUnsettled(MEMBER_DOWN, member.name(), began, evidence);
            } else {
                findings.reportTrue(MEMBER_DOWN, member.name(), began, evidence);
            }
        } else {
            findings.reportFalse(MEMBER_DOWN, member.name(), evidence);
        }
    }

    private static Map<String, Object> evidence(MemberView member) {
        MemberReading last = member.last();
        return new Evidence()
                .number("failed_scrapes", member.failures())
                .with(
                        "failure",
                        last == null || last.failure() == null
                                ? null
                                : last.failure().word())
                .with("failing_since", member.failingSince())
                .with("role", member.role())
                .get();
    }
}
