package io.quorumwatch.profile.raft;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Cause;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.StuckLeader;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The faults that a member's own reply proves. Each member has at most one. */
public final class ReplyDiagnosis implements Diagnosis {

    /** These causes would blame the member's process, its address or the agent for what the reply explains. */
    private static final Set<String> SUPERSEDED = Set.of(Cause.MEMBER_FROZEN, Cause.WRONG_URL);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .flatMap(member -> diagnose(file, member, now).stream())
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        Presence own = file.state().picture(now).ownMember();
        MemberCase member = file.member(other.subject());
        boolean blamesTheUnseen = member == null
                ? Set.of(Cause.WATCHER_CUT_OFF, "unmonitored-member-down").contains(other.cause())
                : !member.presence().isInView();
        if (own != null && own.responds() && blamesTheUnseen) {
            return List.of(Fact.observed(() -> "the agent sees only " + own.member()));
        }
        return member == null || !SUPERSEDED.contains(other.cause())
                ? List.of()
                : diagnose(file, member, now).map(Hypothesis::required).orElse(List.of());
    }

    private static Optional<Hypothesis> diagnose(CaseFile file, MemberCase member, Instant now) {
        ObservedMember observed = member.history().observed();
        String unusable = whyUnusable(observed);
        if (unusable != null) {
            return proven("reply-unusable", member, "its scrape fails: " + unusable, unusable);
        }
        MemberReading reply = observed.lastSuccess();
        if (reply == null || !observed.reachable(now)) {
            return Optional.empty();
        }
        if (reply.signals().isTrue(Signal.UNREADY)) {
            String error = String.valueOf(reply.complaint());
            return proven("member-error", member, "it reports: " + error, error);
        }
        if (observed.equals(StuckLeader.of(file.state(), now))) {
            return proven(
                    "leader-not-applying",
                    member,
                    "it leads, and has applied nothing while committed entries wait",
                    "");
        }
        return file.state().picture(now).ownMember() != null
                        && ReportedPeers.isCutOff(file.state(), member.name())
                        && !file.state().service(now).serves()
                ? proven("own-member-cut-off", member, "it hears neither a leader nor a majority of the voters", "")
                : Optional.empty();
    }

    /** Over HTTP, any other bad response is more likely that of a wrong URL. */
    private static @Nullable String whyUnusable(ObservedMember member) {
        RequestFailure failure = member.scrapeFailure();
        boolean fromAdapter = failure != null
                && failure.kind() == RequestFailure.Kind.BAD_RESPONSE
                && (EventBusAddress.of(member.config()) != null
                        || failure.message().startsWith(Reply.MALFORMED_FIELD));
        return failure != null && fromAdapter ? failure.message() : null;
    }

    private static Optional<Hypothesis> proven(String cause, MemberCase member, String evidence, String error) {
        return Optional.of(Hypothesis.proven(
                cause,
                member.name(),
                List.of(Fact.observed(() -> member.name() + ": " + evidence)),
                () -> Step.of(cause, member).with("error", error)));
    }
}
