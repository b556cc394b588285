package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Facts about the committee that the diagnoses of rounds and leadership require. */
final class CommitteeFacts {

    /** Two gossip cycles: by then a server that has restarted has its registries and takes part in rounds again. */
    private static final Duration REJOIN = Duration.ofSeconds(30);

    private static final Set<Concern> AFFECTED_BY_REGISTRIES = Set.of(Concern.ROUND, Concern.DISCOVERY, Concern.RAFT);

    private CommitteeFacts() {}

    static boolean isConnected(CaseFile file) {
        return file.committee().stream().allMatch(server -> server.signal(Signal.IN_GROUP) == 1)
                && !file.stands(Condition.PARTITION)
                && !file.stands(Condition.BOND_MISSING);
    }

    static Fact healthy(CaseFile file) {
        return Fact.of(
                isConnected(file) && file.leaders().size() == 1,
                () -> "all committee servers respond and are bonded, with one leader",
                () -> "the committee itself is degraded");
    }

    /** Whether the registries may still be filling: a server has just started, or no condition points to them yet. */
    static boolean rejoining(CaseFile file, Instant now) {
        return file.verdicts().firing(now).stream().map(Verdict::concern).noneMatch(AFFECTED_BY_REGISTRIES::contains)
                || file.committee().stream()
                        .flatMap(server -> Stream.ofNullable(server.begunAt()))
                        .anyMatch(at -> now.isBefore(at.plus(REJOIN)));
    }

    static List<MemberCase> withRole(CaseFile file, String role) {
        return file.members().stream()
                .filter(member -> member.role().equals(role))
                .toList();
    }

    /** The latest event of this kind in any log, if it is newer than the given time. */
    static Optional<LogEvent> loggedAfter(CaseFile file, EventKind kind, Instant after) {
        return file.members().stream()
                .flatMap(member -> Stream.ofNullable(member.events().lastEvent(kind.word())))
                .filter(event -> event.at().isAfter(after))
                .max(Comparator.comparing(LogEvent::at));
    }

    static Fact quote(LogEvent event) {
        return new Fact(Truth.TRUE, () -> event.member() + " logged: " + event.line());
    }
}
