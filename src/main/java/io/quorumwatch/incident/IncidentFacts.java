package io.quorumwatch.incident;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.incident.diagnosis.ProcessFacts;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.Split;
import io.quorumwatch.state.StoreDependence;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.picture.Change;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Presence.Witness;
import io.quorumwatch.state.picture.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the facts of an incident from its cluster's {@link Picture}: what differs from a healthy cluster, and what has changed. */
final class IncidentFacts {

    /** A change this long before the first symptom may have led to it. */
    private static final Duration JUST_BEFORE = Duration.ofMinutes(1);

    private static final int MAX_PER_KIND = 16;

    private static final String OWN_FOLLOWERS = "own-followers";

    private static final Set<RequestFailure.Kind> NO_RESPONSE = EnumSet.of(
            RequestFailure.Kind.TIMEOUT, RequestFailure.Kind.CONNECT_TIMEOUT, RequestFailure.Kind.UNREACHABLE);

    private static final Set<TlsFault> OF_CERTIFICATE =
            EnumSet.of(TlsFault.EXPIRED, TlsFault.NOT_YET_VALID, TlsFault.UNTRUSTED, TlsFault.WRONG_NAME);

    private final CaseFile file;
    private final ClusterState state;
    private final Picture picture;
    private final Instant now;

    IncidentFacts(CaseFile file, Instant now) {
        this.file = file;
        state = file.state();
        this.now = now;
        picture = state.picture(now);
    }

    /**
     * Returns the present facts in the order of their kinds, and then the changes since just before the incident, oldest first.
     *
     * @param earlier the incident's facts so far, which may be from another agent
     */
    List<IncidentFact> select(
            @Nullable Impact impact, boolean agentOverloaded, Instant firstSymptomAt, List<IncidentFact> earlier) {
        return Stream.of(
                        present(impact, agentOverloaded).stream().map(fact -> continued(fact, earlier)),
                        outage(impact, earlier).stream(),
                        keptCommitting(impact, earlier).stream(),
                        addresses(firstSymptomAt.minus(JUST_BEFORE)),
                        changes(firstSymptomAt, earlier).stream())
                .flatMap(facts -> facts)
                .toList();
    }

    /** Adds the time of the previous resolution if a change precedes it, so that a message can leave that change out. */
    static List<IncidentFact> withPreviousResolution(List<IncidentFact> facts, Instant resolvedAt) {
        boolean inherits = facts.stream()
                .filter(fact -> fact.kind() == Kind.RESTARTED || fact.kind() == Kind.LEADER_CHANGED)
                .anyMatch(fact -> fact.since() != null && fact.since().isBefore(resolvedAt));
        if (!inherits || facts.stream().anyMatch(fact -> fact.kind() == Kind.PREVIOUS_RESOLUTION)) {
            return facts;
        }
        IncidentFact resolution = new IncidentFact(Kind.PREVIOUS_RESOLUTION, List.of(), List.of(), resolvedAt, null);
        return Stream.concat(facts.stream(), Stream.of(resolution))
                .sorted(Comparator.comparing(fact ->
                        fact.kind().isChange() ? Objects.requireNonNullElse(fact.since(), Instant.MIN) : Instant.MIN))
                .toList();
    }

    /**
     * Adds how the proven faults have ended, where the runbook can say so from the members' signals. An incident can outlast several
     * faults, and the signals show only the latest.
     */
    List<IncidentFact> withEndings(List<IncidentFact> facts, List<RankedCause> causes) {
        Headlines headlines = Headlines.of(file.plan().catalogue());
        Stream<IncidentFact> endings = causes.stream()
                .filter(cause -> cause.proven() && cause.recovered())
                .map(cause -> new IncidentFact(
                        Kind.ENDED,
                        cause.subjects(),
                        List.of(),
                        null,
                        headlines.ending(file, cause.cause(), cause.subjects())))
                .filter(fact -> !"".equals(fact.detail()) && !facts.contains(fact));
        return Stream.concat(facts.stream(), endings).toList();
    }

    /** An agent that starts during an outage knows its beginning only from the earlier facts. */
    private Optional<IncidentFact> outage(@Nullable Impact impact, List<IncidentFact> earlier) {
        Optional<IncidentFact> known =
                earlier.stream().filter(fact -> fact.kind() == Kind.OUTAGE).findFirst();
        if (impact == null || impact.service() != Impact.Service.NOT_SERVING) {
            return known.filter(fact -> impact != null && impact.service() == Impact.Service.UNKNOWN);
        }
        List<ServiceTimeline.Period> outages = state.timeline().outages();
        return outages.isEmpty() || !state.timeline().isDown() || hasServedSince(outages.get(outages.size() - 1))
                ? known
                : Optional.of(startOf(outages.get(outages.size() - 1)));
    }

    private IncidentFact startOf(ServiceTimeline.Period outage) {
        boolean mayBeEarlier = state.timeline().wasUnseenBefore(outage)
                || (StoreDependence.hidesStoreOutage(state)
                        && state.plan().cluster().options().writeCheck() == null);
        return new IncidentFact(
                Kind.OUTAGE,
                List.of(),
                List.of(),
                state.timeline().provenStart(outage),
                mayBeEarlier ? "or earlier" : null);
    }

    /** It is kept through pauses between commits, so that the title does not alternate. */
    private Optional<IncidentFact> keptCommitting(@Nullable Impact impact, List<IncidentFact> earlier) {
        boolean closed = impact != null
                && impact.service() == Impact.Service.NOT_SERVING
                && state.members().stream().allMatch(IncidentFacts::mayBeFirewalled);
        boolean committed = picture.quorum().basis() == Quorum.Basis.LEADER_COMMITS
                || (picture.quorum().isHeld()
                        && earlier.stream().anyMatch(fact -> fact.kind() == Kind.KEPT_COMMITTING));
        return closed && committed ? Optional.of(IncidentFact.of(Kind.KEPT_COMMITTING, List.of())) : Optional.empty();
    }

    /** A failed handshake and a lack of descriptors are the server's own evidence. */
    private static boolean mayBeFirewalled(ObservedMember member) {
        RequestFailure failure = member.connectionFailure();
        return failure != null
                && failure.kind() != RequestFailure.Kind.TLS
                && !(member.signals().get(Signal.CONNECTION_HEADROOM) <= 0);
    }

    /** The start is known if an earlier agent saw it. */
    private Optional<IncidentFact> foundDown(Instant firstSymptomAt, List<IncidentFact> earlier) {
        ServiceTimeline timeline = state.timeline();
        return timeline.proven().stream()
                .filter(period -> period.kind() == ServiceTimeline.Kind.DOWN)
                .findFirst()
                .filter(first -> first.until().isAfter(firstSymptomAt.minus(IncidentTimer.LEAD_TIME))
                        && timeline.totalsUntil(first.from()).servingMs() == 0
                        && earlier.stream()
                                .filter(fact -> fact.kind() == Kind.OUTAGE)
                                .flatMap(fact -> Stream.ofNullable(fact.since()))
                                .noneMatch(timeline.periods().get(0).from()::isAfter))
                .map(first -> IncidentFact.of(Kind.FOUND_DOWN, List.of()));
    }

    /** In its first moments an outage is too short to be listed, and the latest one is then its predecessor. */
    private boolean hasServedSince(ServiceTimeline.Period outage) {
        return state.timeline().periods().stream()
                .anyMatch(period -> period.kind() == ServiceTimeline.Kind.SERVING
                        && period.until().isAfter(outage.until()));
    }

    /** A failure keeps its start when the agent restarts, and when another witness changes what the agent concludes from it. */
    private static IncidentFact continued(IncidentFact fact, List<IncidentFact> earlier) {
        Instant since = fact.since();
        if (since == null || (fact.kind() != Kind.REFUSING && fact.kind() != Kind.SILENT)) {
            return fact;
        }
        Instant latest = fact.members().stream()
                .map(member -> earlier.stream()
                        .filter(known ->
                                known.kind() == fact.kind() && known.members().contains(member))
                        .flatMap(known -> Stream.ofNullable(known.since()))
                        .reduce(since, Instants::earlier))
                .reduce(Instant.MIN, Instants::later);
        return new IncidentFact(fact.kind(), fact.members(), fact.peers(), latest, fact.detail());
    }

    private List<IncidentFact> present(@Nullable Impact impact, boolean agentOverloaded) {
        List<IncidentFact> facts = new ArrayList<>(ofMembers());
        if (agentOverloaded && impact != null && impact.service() == Impact.Service.UNKNOWN) {
            facts.add(IncidentFact.of(Kind.AGENT_OVERLOADED, List.of()));
        }
        facts.addAll(ofLinks());
        facts.addAll(ofLeadership());
        if (picture.quorum().isHeld() && picture.quorum().margin().isUsedUp()) {
            facts.add(IncidentFact.of(Kind.NO_MARGIN, List.of()));
        }
        return limited(facts.stream().sorted(Comparator.comparing(IncidentFact::kind)));
    }

    private List<IncidentFact> changes(Instant firstSymptomAt, List<IncidentFact> earlier) {
        Stream<IncidentFact> seen = Stream.of(
                        foundDown(firstSymptomAt, earlier).stream(),
                        picture.changesSince(firstSymptomAt.minus(JUST_BEFORE)).stream()
                                .flatMap(IncidentFacts::ofChange),
                        file.verdicts().firing(now).stream().flatMap(this::ofVerdict))
                .flatMap(facts -> facts);
        List<IncidentFact> known = Stream.concat(
                        earlier.stream().filter(fact -> fact.kind().isChange()), seen)
                .distinct()
                .toList();
        return limited(Stream.concat(known.stream(), restartsByStartTime(firstSymptomAt, known))
                .sorted(Comparator.comparing(fact -> Objects.requireNonNullElse(fact.since(), Instant.MIN))));
    }

    /** An agent that started during the incident never saw the earlier process of a member that was down. */
    private Stream<IncidentFact> restartsByStartTime(Instant firstSymptomAt, List<IncidentFact> known) {
        return state.members().stream()
                .filter(member -> has(known, Kind.WAS_UNREACHABLE, member) && !has(known, Kind.RESTARTED, member))
                .filter(member -> member.up() && startedUnwatched(member, firstSymptomAt))
                .map(member -> new IncidentFact(
                        Kind.RESTARTED,
                        List.of(member.name()),
                        List.of(),
                        member.lifecycle().reachableSince(),
                        null));
    }

    private boolean startedUnwatched(ObservedMember member, Instant since) {
        return member.startedAfter(since)
                && state.members().stream()
                        .flatMap(each -> Stream.ofNullable(each.connectivity().firstScrapeAt()))
                        .allMatch(since::isBefore);
    }

    private static boolean has(List<IncidentFact> facts, Kind kind, ObservedMember member) {
        return facts.stream()
                .anyMatch(fact -> fact.kind() == kind && fact.members().contains(member.name()));
    }

    private Stream<IncidentFact> addresses(Instant since) {
        return file.members().stream()
                .flatMap(member -> Stream.ofNullable(member.addressChangedSince(since))
                        .map(address -> new IncidentFact(
                                Kind.ADDRESS_CHANGED, List.of(member.name()), List.of(), null, address)))
                .limit(MAX_PER_KIND);
    }

    /** What a message may still have to say once the condition has cleared. */
    private Stream<IncidentFact> ofVerdict(Verdict verdict) {
        List<String> subject = Stream.ofNullable(verdict.subject()).toList();
        String outcome = verdict.text(Figures.OUTCOME);
        if (outcome != null) {
            return Stream.of(new IncidentFact(Kind.ENDED, subject, List.of(), null, outcome));
        }
        boolean split = Split.isShownBy(verdict.condition(), state.plan())
                && HealthPolicy.of(state.plan()).addsOutage(verdict);
        if (split || file.runbook().isLossOfData(verdict.condition())) {
            return Stream.of(new IncidentFact(
                    split ? Kind.SPLIT : Kind.DATA_LOST, subject, List.of(), null, verdict.condition()));
        }
        MemberCase member = file.member(verdict.subject());
        boolean unreachable = Condition.MEMBER_DOWN.isOf(verdict)
                && member != null
                && member.looked()
                && !member.answers()
                && !member.look().isUnusable();
        return unreachable ? Stream.of(IncidentFact.of(Kind.WAS_UNREACHABLE, subject)) : Stream.empty();
    }

    private static Stream<IncidentFact> ofChange(Change change) {
        if (change instanceof Change.Restarted restart) {
            return Stream.of(new IncidentFact(Kind.RESTARTED, List.of(restart.member()), List.of(), change.at(), null));
        }
        return change instanceof Change.LeaderChanged failover
                ? Stream.of(new IncidentFact(
                        Kind.LEADER_CHANGED, List.of(failover.from()), List.of(failover.to()), change.at(), null))
                : Stream.empty();
    }

    /** Keeps the last facts of each kind. */
    private static List<IncidentFact> limited(Stream<IncidentFact> all) {
        List<IncidentFact> facts = new ArrayList<>(all.toList());
        Map<Kind, Integer> kept = new EnumMap<>(Kind.class);
        for (int i = facts.size() - 1; i >= 0; i--) {
            if (kept.merge(facts.get(i).kind(), 1, Integer::sum) > MAX_PER_KIND) {
                facts.remove(i);
            }
        }
        return facts;
    }

    /** Members that are alike share a fact. */
    private List<IncidentFact> ofMembers() {
        record Likeness(Kind kind, @Nullable String detail, Presence.@Nullable Kind presence) {}
        Map<Likeness, List<IncidentFact>> groups = new LinkedHashMap<>();
        for (Presence member : picture.members()) {
            for (IncidentFact fact : ofMember(member)) {
                groups.computeIfAbsent(
                                new Likeness(fact.kind(), fact.detail(), member.responds() ? null : member.kind()),
                                same -> new ArrayList<>())
                        .add(fact);
            }
        }
        return groups.values().stream()
                .map(alike -> new IncidentFact(
                        alike.get(0).kind(),
                        alike.stream().flatMap(fact -> fact.members().stream()).toList(),
                        List.of(),
                        alike.stream()
                                .flatMap(fact -> Stream.ofNullable(fact.since()))
                                .max(Comparator.naturalOrder())
                                .orElse(null),
                        alike.get(0).detail()))
                .toList();
    }

    private List<IncidentFact> ofMember(Presence member) {
        List<IncidentFact> facts = new ArrayList<>();
        List<String> name = List.of(member.member());
        RequestFailure failure = member.failure();
        Pod pod = member.pod();
        Pod.LostNode node = pod == null ? null : pod.lostNode();
        if (node != null) {
            Kind kind = node.deleted() ? Kind.NODE_DELETED : Kind.NODE_NOT_READY;
            facts.add(new IncidentFact(kind, name, List.of(), null, node.name()));
        } else if (pod != null && member.has(Witness.POD_NOT_RUNNING)) {
            facts.add(new IncidentFact(
                    Kind.POD_NOT_RUNNING, name, List.of(), null, pod.detail().isEmpty() ? null : pod.detail()));
        } else if (failure != null) {
            facts.add(ofFailedScrape(member, failure));
        }
        if (member.kind() == Presence.Kind.HIDDEN) {
            facts.add(IncidentFact.of(Kind.RUNNING, name));
        } else if (!member.responds() && member.has(Witness.PEERS_LOST)) {
            facts.add(IncidentFact.of(Kind.LOST_BY_PEERS, name));
        }
        String error = member.responds() ? errorOf(Objects.requireNonNull(state.member(member.member()))) : null;
        if (error != null) {
            facts.add(new IncidentFact(Kind.ERROR, name, List.of(), null, error));
        }
        certificateError(Objects.requireNonNull(state.member(member.member())))
                .ifPresent(text -> facts.add(new IncidentFact(Kind.CERTIFICATE_REJECTED, name, List.of(), null, text)));
        String fatal = ProcessFacts.exitError(file, member.member(), now);
        if (fatal != null) {
            facts.add(new IncidentFact(Kind.FATAL_ERROR, name, List.of(), null, fatal));
        }
        return facts;
    }

    private static IncidentFact ofFailedScrape(Presence member, RequestFailure failure) {
        List<String> name = List.of(member.member());
        if (member.has(Witness.REFUSES)) {
            return new IncidentFact(Kind.REFUSING, name, List.of(), member.since(), null);
        }
        return NO_RESPONSE.contains(failure.kind())
                ? new IncidentFact(Kind.SILENT, name, List.of(), member.since(), null)
                : new IncidentFact(Kind.SCRAPE_FAILING, name, List.of(), member.since(), failure.message());
    }

    /** The server's own explanation of why it does not serve. A timeout explains nothing. */
    private @Nullable String errorOf(ObservedMember member) {
        if (state.serving(member.name(), now).serves()) {
            return null;
        }
        MemberReading latest = member.latest();
        return member.checkFailures().stream()
                .filter(failure -> failure.meaning() != CheckFailure.Meaning.SETUP)
                .map(CheckFailure::check)
                .filter(check -> check.cause() == null && check.outcome() != ClientCheck.Outcome.TIMED_OUT)
                .filter(check -> check.fault() == null || !check.fault().isOfAddress())
                .flatMap(check -> Stream.ofNullable(check.error()))
                .findFirst()
                .orElse(latest == null ? null : latest.complaint());
    }

    private static Optional<String> certificateError(ObservedMember member) {
        return Stream.concat(
                        Stream.ofNullable(member.connectionFailure()),
                        member.checks().stream().flatMap(check -> Stream.ofNullable(check.cause())))
                .filter(failure -> !failure.kind().isLocal() && OF_CERTIFICATE.contains(failure.tls()))
                .map(RequestFailure::message)
                .findFirst();
    }

    /** Covers the missing links with few facts, by starting from the member that lacks the most. */
    private List<IncidentFact> ofLinks() {
        List<IncidentFact> facts = new ArrayList<>();
        List<Link> links = new ArrayList<>(picture.links().missing());
        while (!links.isEmpty() && facts.size() < MAX_PER_KIND) {
            Map<String, List<String>> peers = new LinkedHashMap<>();
            for (Link link : links) {
                for (Link side : picture.links().lackedAt(link)) {
                    peers.computeIfAbsent(side.from(), end -> new ArrayList<>()).add(side.to());
                }
            }
            String member = peers.keySet().stream()
                    .max(Comparator.comparingInt(
                            end -> Objects.requireNonNull(peers.get(end)).size()))
                    .orElseThrow();
            Predicate<Link> stated = link -> picture.links().lackedAt(link).stream()
                    .anyMatch(side -> side.from().equals(member));
            facts.add(new IncidentFact(
                    Kind.LINK_DOWN,
                    List.of(member),
                    Objects.requireNonNull(peers.get(member)).stream()
                            .distinct()
                            .toList(),
                    links.stream()
                            .filter(stated)
                            .flatMap(link -> Stream.ofNullable(picture.links().downSince(link)))
                            .max(Comparator.naturalOrder())
                            .orElse(null),
                    null));
            links.removeIf(stated);
        }
        return facts;
    }

    /** Whether the latest failover was from one of these members. A leader that wakes up from a pause is not a new one. */
    private boolean wasReplaced(List<String> leaders) {
        return picture.changes().stream()
                .flatMap(change ->
                        change instanceof Change.LeaderChanged failover ? Stream.of(failover) : Stream.empty())
                .reduce((earlier, later) -> later)
                .filter(last -> leaders.contains(last.from()))
                .isPresent();
    }

    /** For example, "node-2 leads 1 Replica and node-3 leads no Replica". */
    private String sides(List<String> leaders) {
        List<String> sides = new ArrayList<>();
        for (String leader : leaders) {
            double followers =
                    Objects.requireNonNull(state.member(leader)).signals().get(OWN_FOLLOWERS);
            if (Double.isNaN(followers)) {
                return Prose.list(leaders) + " each claim to lead";
            }
            sides.add(leader + " leads " + (followers == 0 ? "no" : Long.toString((long) followers)) + " "
                    + file.term(followers > 1 ? "followers" : "follower"));
        }
        return Prose.list(sides);
    }

    private List<IncidentFact> ofLeadership() {
        Leadership leadership = picture.leadership();
        Quorum quorum = picture.quorum();
        if (leadership.kind() == Leadership.Kind.NONE && state.plan().needsLeader()) {
            return List.of(new IncidentFact(Kind.NO_LEADER, List.of(), List.of(), leadership.since(), null));
        }
        if (leadership.leaders().isEmpty()) {
            return List.of();
        }
        if (leadership.leaders().size() > 1
                && (file.runbook().keys(Behaviour.SEPARATE_CLUSTER).stream()
                                .anyMatch(key -> state.plan().condition(key) != null)
                        || leadership.leaders().stream().anyMatch(state::leadsUnderSharedId))) {
            return List.of(new IncidentFact(
                    Kind.LEADING, leadership.leaders(), List.of(), leadership.since(), sides(leadership.leaders())));
        }
        String former = leadership.last();
        if (former != null
                && leadership.leaders().size() > 1
                && leadership.leaders().contains(former)
                && !wasReplaced(leadership.leaders())) {
            return List.of(
                    new IncidentFact(Kind.LEADING, leadership.leaders(), List.of(former), leadership.since(), null));
        }
        boolean provesMajority = leadership.kind() == Leadership.Kind.ONE
                && quorum.commits()
                && !quorum.voters().areMajority(Presence::responds)
                && quorum.voters().count(voter -> !voter.responds()) > 0;
        return List.of(IncidentFact.of(provesMajority ? Kind.COMMITTING : Kind.LEADING, leadership.leaders()));
    }
}
