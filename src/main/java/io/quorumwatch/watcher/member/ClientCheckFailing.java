package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CLIENT_CHECK_FAILING;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;

/** True for a serving member whose client check keeps failing without proving an outage, so that the check does not fail silently. */
final class ClientCheckFailing implements ScrapedMemberRule {

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        CheckFailure failure = member.observed().checkFailures().stream()
                .filter(each -> each.isRepeated() && each.meaning() != CheckFailure.Meaning.OUTAGE)
                .max(Comparator.comparing(CheckFailure::meaning))
                .orElse(null);
        if (!member.seen(now)) {
            findings.reportUnknown(CLIENT_CHECK_FAILING, member.name(), member.whyUnseen(), Map::of);
        } else if (failure == null) {
            findings.reportFalse(CLIENT_CHECK_FAILING, member.name(), Map::of);
        } else if (!view.state().serving(member.name(), now).serves()) {
            // The check fails as a consequence, and another condition reports why.
            findings.reportUnknown(CLIENT_CHECK_FAILING, member.name(), UnknownReason.MEMBER_UNSEEN, Map::of);
        } else {
            ClientCheck check = failure.check();
            findings.reportTrue(
                    CLIENT_CHECK_FAILING,
                    member.name(),
                    now,
                    () -> new Evidence()
                            .with("check", check.kind().word())
                            .with("reason", failure.meaning().word())
                            .with(
                                    "fault",
                                    check.fault() == null ? null : check.fault().word())
                            .with("error", check.error())
                            .get());
        }
    }
}
