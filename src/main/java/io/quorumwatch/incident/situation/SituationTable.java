package io.quorumwatch.incident.situation;

import static io.quorumwatch.incident.situation.Row.row;

import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.incident.diagnosis.Candidate;
import io.quorumwatch.incident.situation.Row.Title;
import java.util.List;
import java.util.stream.Stream;

/**
 * The source of every message. Rows are ordered by what the reader must do first: stop a loss of data, restore service, restore
 * redundancy, then chores. The first match gives the title and the step, and the first that accounts for a page does so for a page.
 *
 * <p>When a message is wrong, first make its row narrower or its title weaker. Add a row only with a recording and a different step.
 */
public final class SituationTable {

    private static final List<Row> STOP_LOSING_DATA = List.of(
            row("maintenance", "A maintenance window covers every firing condition", Scene::maintenance),
            row(
                            "split-brain",
                            "Two sides accept writes",
                            s -> Stream.concat(s.proven("shared-id"), s.proven(Behaviour.TWO_LEADERS)))
                    .beforeAnyPage(),
            row("former-leader", "A replaced leader is unreachable, and may still accept writes", Scene::formerLeaders)
                    .beforeAnyPage(),
            row(
                            "cluster-reset",
                            "One member restarted as a new cluster",
                            s -> s.proven(Behaviour.LEADS_WITHOUT_DATA, Behaviour.NEW_CLUSTER))
                    .beforeAnyPage(),
            row("data-lost", "Committed entries are gone", Scene::dataLost).beforeAnyPage());

    private static final List<Row> RESTORE_SERVICE = List.of(
            row(
                    "dcs-unreachable",
                    "The cluster's store is down, or the store of the leader lock is unreachable",
                    s -> s.found(Behaviour.DCS_OUTAGE, Behaviour.DCS_LOST)),
            row(
                    "certificate-expired",
                    "A member presents an expired certificate",
                    s -> s.proven("certificate-expired")),
            row(
                    "no-successor",
                    "The primary is gone, and no replica may be promoted",
                    s -> s.proven(Behaviour.NO_CANDIDATE)),
            row(
                    "kubernetes",
                    "Kubernetes reports why a pod does not run",
                    s -> s.proven(
                            "statefulset-scaled-to-zero",
                            "statefulset-deleted",
                            "pod-node-lost",
                            "pod-oom-killed",
                            "pod-evicted",
                            "pod-pending")),
            row(
                    "profile-early",
                    "A proven cause that its runbook puts before `member-stopped`",
                    s -> s.ofRunbook()
                            .filter(Candidate::isProven)
                            .filter(each -> s.precedesStoppedMember(each) && !s.yieldsToAbsentMember(each))),
            row(
                    "members-replaced",
                    "The agent watches only members that were replaced",
                    s -> s.proven("configuration-outdated")),
            row(
                    "members-crashing",
                    "Several voters keep exiting during an outage",
                    s -> s.proven(Cause.MEMBERS_CRASHING)),
            row("members-needed", "Service needs members that have stopped", Scene::neededMembers),
            row(
                    "leader-stuck",
                    "The leader keeps its followers, but responds to no request or commits no write",
                    s -> s.proven("leader-stuck", "writes-stuck")));

    private static final List<Row> RESTORE_MEMBERS = List.of(
            row("fenced", "A second leader, or a voter of a dropped majority, must stay stopped", Scene::fenced)
                    .titled(Title.OWN),
            row("never-started", "The cluster started without a member", s -> s.proven(Cause.MEMBER_NEVER_JOINED)),
            row(
                    "member-removed",
                    "A stopped member is no longer in the cluster",
                    s -> s.stoppedMembers().filter(Scene::wasRemoved)),
            row("crash-loop", "A member keeps restarting, unless it serves while another is down", Scene::crashLoops)
                    .titled(Title.RESTARTS),
            row("member-stopped", "A member that ran refuses connections, or has left", Scene::stoppedMembers),
            row("voter-not-started", "A voter was added, and has not started", s -> s.proven("voter-not-started")),
            row(
                    "server-error",
                    "A server's own error or metrics say why it rejects clients",
                    s -> s.proven(
                            "file-descriptors-exhausted",
                            "data-files-unusable",
                            "pool-disabled",
                            "client-requests-failing")),
            row("disk-stalled", "A member's metrics show that a log write hangs", s -> s.proven("disk-stalled")),
            row(
                    "not-one-cluster",
                    "A member is in another cluster, or the members started with several leaders",
                    s -> s.proven(Cause.WRONG_GROUP, Cause.SPLIT_AT_START)),
            row(
                    "profile-fault",
                    "Any other proven cause of a runbook that can stop a member",
                    s -> s.ofRunbook().filter(Candidate::isProven).filter(s::canStopService)),
            row(
                    "member-frozen",
                    "A member accepts connections, but does not respond or make progress",
                    s -> s.proven(Cause.MEMBER_FROZEN)),
            row("disk-slow", "A member's metrics show slow log writes", s -> s.proven("disk-slow")),
            row(
                    "scrape-rejected",
                    "The error of a scrape names a fault of the agent or its settings",
                    s -> Stream.concat(
                            s.proven(
                                    "agent-certificate-invalid",
                                    "agent-clock-differs",
                                    "agent-file-unusable",
                                    "agent-descriptors-exhausted",
                                    "agent-address-unavailable",
                                    "agent-dns-failing",
                                    "proxy-failing",
                                    "no-members",
                                    "wrong-profile",
                                    "wrong-url",
                                    "wrong-scheme",
                                    "wrong-address",
                                    "duplicate-address",
                                    "credentials-rejected",
                                    "scrapes-rate-limited",
                                    "client-certificate-required",
                                    "certificate-untrusted",
                                    "monitoring-port-closed"),
                            s.found(Cause.WRONG_SCHEME).filter(each -> !each.isProven()))),
            row("agent-cut-off", "The agent reaches too few members, and no outage is proven", Scene::agentCutOff));

    /** These rows know what is wrong, but not why. Their steps check only what was seen. */
    private static final List<Row> INVESTIGATE = List.of(
            row(
                    "profile-suspect",
                    "An unproven cause of a runbook that can stop a member",
                    s -> s.ofRunbook().filter(Scene::isLikely).filter(s::canStopService)),
            row(
                            "network-flapping",
                            "A member or link keeps dropping out without a restart",
                            s -> s.found(Cause.LINK_FLAPPING))
                    .titled(Title.OWN),
            row(
                    "member-refusing",
                    "A member refuses connections, but may be running",
                    s -> s.observed(Kind.REFUSING, Cause.MEMBER_STOPPED)),
            row("member-late", "A member runs, but responds late or not at all", s -> s.found(Cause.MEMBER_STARVED))
                    .titled(Title.OWN),
            row("member-silent", "A member's scrapes time out", s -> s.observed(Kind.SILENT, Cause.MEMBER_FROZEN)),
            row(
                            "voter-unconnected",
                            "No member is connected to a voter that the agent does not watch",
                            s -> s.found("unmonitored-member-down"))
                    .titled(Title.OWN),
            row(
                    "member-stuck",
                    "A member keeps its leader, but applies no new writes",
                    s -> s.found("disk-stalled", Cause.MEMBER_FROZEN)),
            row("link-one-way", "Messages pass in only one direction", s -> s.found(Cause.LINK_ONE_WAY)),
            row(
                            "member-not-rejoined",
                            "A restarted member receives nothing from the leader",
                            s -> s.found("member-not-rejoined"))
                    .titled(Title.OWN),
            row(
                    "member-outside",
                    "A member runs, but has not joined",
                    s -> s.found(
                            Cause.WRONG_PROFILE, Cause.WRONG_GROUP, Cause.SPLIT_AT_START, Cause.MEMBER_NEVER_JOINED)),
            row(
                    "partition",
                    "Members that respond are split into groups, or one link is down",
                    s -> s.found(Cause.NETWORK_PARTITION, Cause.LINK_CUT)),
            row(
                    "replication-slow",
                    "Entries or heartbeats arrive late, or not all the time",
                    s -> s.found("leader-interrupted", "disk-slow", Cause.NETWORK_SLOW)),
            row(
                            "member-resumed",
                            "A member has just resumed responding, and lacks links or does not serve",
                            Scene::resumed)
                    .titled(Title.OWN),
            row("links-down", "Members that respond have lost other connections", Scene::lostLinks),
            row(
                            "requests-failing",
                            "There is a leader, but client checks fail",
                            s -> s.found("client-requests-failing"))
                    .titled(Title.OWN),
            row("member-starting", "A member has restarted, and does not serve yet", Scene::starting)
                    .titled(Title.OWN),
            row("no-leader", "The cluster is down, and has no leader", Scene::noLeader)
                    .titled(Title.OBSERVED),
            row("member-not-serving", "A member responds, but does not serve", Scene::notServing)
                    .titled(Title.OBSERVED));

    private static final List<Row> OTHERS = List.of(
            row("profile-other", "Any other cause of a runbook", Scene::ofRunbook),
            row(
                    "condition",
                    "A firing condition that no earlier row accounts for, the most severe first",
                    Scene::conditions),
            row("observed", "Anything else, such as conditions that have yet to clear", Scene::anything)
                    .titled(Title.OBSERVED));

    private static final List<Row> ROWS = Stream.of(
                    STOP_LOSING_DATA, RESTORE_SERVICE, RESTORE_MEMBERS, INVESTIGATE, OTHERS)
            .flatMap(List::stream)
            .toList();

    private SituationTable() {}

    /** Whether a situation of this row that has no title names its unproven cause in its fact. */
    public static boolean mayGuess(String row) {
        return row.equals("profile-suspect") || row.equals("profile-other");
    }

    public static List<Row> rows() {
        return ROWS;
    }
}
