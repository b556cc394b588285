package io.quorumwatch.profile.mosaik;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.history.RefusalHistory;
import java.time.Instant;
import java.util.List;

/**
 * Whether a member is expelled. That no log says so is only worth something where a log would: a refused member says it aloud, but not
 * before it tries again; its judges say it at once, at the level of bonds, which is mostly switched off.
 *
 * @param refused the others refuse it, by somebody's log
 * @param alone it lives, and has no bond
 */
record Expulsion(Fact refused, Fact alone) {

    public static Expulsion of(CaseFile file, MemberCase member, Instant now) {
        Fact refused = Fact.of(
                refused(file, member, now),
                () -> member.name() + " is refused as unauthorized by " + refusers(member),
                () -> "no log shows that " + member.name() + " is refused",
                () -> "whether " + member.name() + " is refused as unauthorized ("
                        + (file.anyLogFollowed() ? "the logs that are read would not show it" : "no log is read")
                        + ")");
        double bonds = member.signal(Signal.BONDS);
        // Where nobody else runs there is nobody to expel it, and no bond to be had.
        boolean last = file.committee().stream()
                .allMatch(peer -> peer.equals(member) || peer.presence().hasEnded());
        Fact alone = Fact.of(
                Truth.seen(!Double.isNaN(bonds), bonds == 0 && !last),
                () -> member.name() + " is running and has had no bond since " + time(member.unlinkedSince()),
                () -> last ? "no other member is running" : member.name() + " has bonds",
                () -> "how many bonds " + member.name() + " has");
        return new Expulsion(refused, alone);
    }

    private static Truth refused(CaseFile file, MemberCase member, Instant now) {
        if (member.refusals().explainsSymptoms(now)) {
            return Truth.TRUE;
        }
        Instant since = member.unlinkedSince();
        if (since == null) {
            return file.anyLogFollowed() ? Truth.FALSE : Truth.UNKNOWN;
        }
        boolean itself = member.log().readSince(since) && !now.isBefore(since.plus(RefusalHistory.LONGEST_RETRY));
        boolean judges = file.committee().stream()
                .anyMatch(peer -> !peer.equals(member)
                        && peer.log().readSince(since)
                        && peer.log().tellsOfBonds());
        return itself || judges ? Truth.FALSE : Truth.UNKNOWN;
    }

    private static String refusers(MemberCase member) {
        return member.refusals().peers().isEmpty()
                ? "its peers"
                : Fact.list(member.refusals().peers());
    }

    List<Fact> required() {
        return List.of(refused, alone);
    }
}
