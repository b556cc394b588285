package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member that takes connections and says nothing may still be on its way up. A process may listen before it can answer, and
 * some systems respond only after joining a majority. Without one they wait indefinitely, and a restart does not help. Pure.
 */
final class Starting {

    /** Whoever has not answered for so long, with a majority up, hardly just begins; where much is to be read from disk it still may. */
    private static final Duration TAKES = Duration.ofSeconds(60);

    /** Only a system that replicates its tokens has this remedy. */
    static final String EMPTIED = "member-restarted.emptied";

    private Starting() {}

    /** Whether it concerns the member at all: it is silent, and nothing shows that the process that listens now has ever been up. */
    static boolean concerns(MemberCase member) {
        return member.look().isSilent() && !member.seenUp();
    }

    /**
     * Whether a member that has just restarted rejects credentials that it accepted before, and that no running member rejects. Systems that
     * replicate their tokens do that until the member has caught up.
     */
    static boolean awaitsCredentials(CaseFile file, MemberCase member, Instant now) {
        return rejectsCredentials(member)
                && hasJustRestarted(file, member, now)
                && file.members().stream()
                        .noneMatch(other -> rejectsCredentials(other) && !hasJustRestarted(file, other, now));
    }

    private static boolean rejectsCredentials(MemberCase member) {
        return member.look().failure() == ScrapeFailure.UNAUTHORIZED;
    }

    /** While a peer accepts replicated tokens, time does not make them the suspect: the member may have come back without its data. */
    private static boolean hasJustRestarted(CaseFile file, MemberCase member, Instant now) {
        Instant refused = member.connectivity().refusedAt();
        MemberReading accepted = member.page();
        return refused != null
                && accepted != null
                && accepted.askedAt().isBefore(refused)
                && (now.isBefore(refused.plus(TAKES))
                        || (file.runbook().remedies().containsKey(EMPTIED)
                                && file.committee().stream().anyMatch(MemberCase::answers)));
    }

    /** Whether such a member has had its time to start; never known to be so, but known not to be while it has not. */
    static Fact isOver(CaseFile file, MemberCase member, Instant now) {
        Instant refused = member.connectivity().refusedAt();
        Instant takes = member.connectivity().acceptingSince();
        Instant majorityUp = member.inCommittee() ? majorityUpSince(file) : takes;
        boolean had = takes != null
                && majorityUp != null
                && (Duration.between(Instants.later(majorityUp, takes), now).compareTo(TAKES) >= 0
                        || (refused == null && othersMayHaveRunBefore(file)));
        String yet = member.name() + " has not responded since "
                + (refused == null ? "monitoring began" : "its port last refused connections at " + time(refused));
        return new Fact(
                had ? Truth.UNKNOWN : Truth.FALSE,
                () -> had
                        ? "whether " + member.name() + " is still starting: " + yet
                        : yet + ", so it may still be starting"
                                + (majorityUp == null ? " or waiting for a quorum: too few members are up" : ""));
    }

    /**
     * Whether a majority answers that was not seen to begin: it may have run for long, and whoever is silent in it since the watch began with
     * it. Whether much has been committed does not tell; an idle committee has done little at any age.
     */
    private static boolean othersMayHaveRunBefore(CaseFile file) {
        long answering = file.committee().stream().filter(MemberCase::answers).count();
        return answering >= file.majority() && !file.beginning().seen(file);
    }

    /** Since when a majority takes connections, whether it answers or not; null when none does. */
    private static @Nullable Instant majorityUpSince(CaseFile file) {
        List<Instant> up = file.committee().stream()
                .map(member -> member.connectivity().acceptingSince())
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        int majority = file.majority();
        return up.size() < majority ? null : up.get(majority - 1);
    }
}
