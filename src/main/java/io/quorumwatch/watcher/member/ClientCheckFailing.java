package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CLIENT_CHECK_FAILING;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.GatewayFailure;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** True for a serving member whose client check keeps failing without proving an outage, so that the check does not fail silently. */
final class ClientCheckFailing implements ScrapedMemberRule {

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        Supplier<Map<String, Object>> failure = failure(member.observed());
        if (!member.seen(now)) {
            findings.reportUnknown(CLIENT_CHECK_FAILING, member.name(), member.whyUnseen(), Map::of);
        } else if (failure == null) {
            findings.reportFalse(CLIENT_CHECK_FAILING, member.name(), Map::of);
        } else if (!view.state().serving(member.name(), now).serves()) {
            // The check fails as a consequence, and another condition reports why.
            findings.reportUnknown(CLIENT_CHECK_FAILING, member.name(), UnknownReason.MEMBER_UNSEEN, Map::of);
        } else {
            findings.reportTrue(CLIENT_CHECK_FAILING, member.name(), now, failure);
        }
    }

    /** The evidence of a repeated failure; null if there is none. A write check goes through the gateway, so that comes first. */
    private static @Nullable Supplier<Map<String, Object>> failure(ObservedMember member) {
        GatewayFailure gateway = GatewayFailure.of(member);
        if (gateway != null && gateway.repeated()) {
            return () -> new Evidence()
                    .with("check", GatewayFailure.CHECK)
                    .with("error", gateway.error())
                    .get();
        }
        CheckFailure failure = member.checkFailures().stream()
                .filter(each -> each.isRepeated() && each.meaning() != CheckFailure.Meaning.OUTAGE)
                .max(Comparator.comparing(CheckFailure::meaning))
                .orElse(null);
        return failure == null ? null : () -> evidence(failure);
    }

    private static Map<String, Object> evidence(CheckFailure failure) {
        ClientCheck check = failure.check();
        return new Evidence()
                .with("check", check.kind().word())
                .with("reason", failure.meaning().word())
                .with("fault", check.fault() == null ? null : check.fault().word())
                .with("error", check.error())
                .get();
    }
}
