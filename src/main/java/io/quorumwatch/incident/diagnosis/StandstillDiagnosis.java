package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Processes that are there and do not answer as they should: frozen, starved. */
final class StandstillDiagnosis implements Diagnosis {

    /** Stopping to answer so often within {@link ProcessFacts#RECENT} is no single freeze. */
    private static final int BURSTS = 3;

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            hypotheses.add(frozen(file, member, now));
            hypotheses.add(starved(file, member, now));
        }
        return hypotheses;
    }

    private static Hypothesis frozen(CaseFile file, MemberCase member, Instant now) {
        String name = member.name();
        boolean hung = file.stands(Condition.MEMBER_HUNG, name);
        Instant stuck = file.plan().catalogue().topology() == Topology.MESH ? member.stuckSince() : null;
        Fact still = Fact.of(
                Truth.seen(member.looked(), member.look().isSilent() || hung || stuck != null),
                () -> stuck != null
                        ? name + " responds, but its " + file.term("index") + " has not advanced since " + time(stuck)
                                + " while a connected peer's has"
                        : hung
                                ? name + " responds, but its activity counters do not change"
                                : name
                                        + (member.history().outage().wasUnreachable()
                                                ? " has been unreachable since "
                                                : " has not responded since ")
                                        + time(member.sameFailureSince()),
                () -> name + " responds and makes progress",
                () -> name + " has not been scraped yet");
        Fact paused = ProcessFacts.allWerePaused(file, now);
        List<Fact> required = new ArrayList<>(List.of(member.inCommittee() && paused.isTrue() ? paused : still));
        if (!hung && Starting.concerns(member)) {
            required.add(Starting.isOver(file, member, now));
        }
        if (!hung && file.nobodyAnswers() && file.members().size() > 1) {
            required.add(nobodyResponds(member));
        }
        boolean tooEarly = !hung && PeerFacts.keptSoFar(member);
        if (tooEarly) {
            required.add(PeerFacts.awaitsTimeout(file, member));
        }
        return new Hypothesis(
                        Cause.MEMBER_FROZEN,
                        name,
                        required,
                        // A member that was cut off before it fell silent was lost for that reason.
                        stuck == null
                                        && !mayFlap(member, now)
                                        && !member.presence().claim().lacksLeader()
                                ? PeerFacts.witnessedLoss(file, member)
                                : List.of(),
                        List.of(
                                burstsFact(member, now),
                                worksOn(member),
                                ProcessFacts.answersUnusably(member),
                                answersItsPeers(file, member)),
                        () -> wake(file, member, tooEarly)
                                .with("elected_externally", file.state().topology() == Topology.EXTERNAL))
                .provenBy(
                        paused.isTrue() ? List.of(paused) : hung ? List.of(still) : onlyItIsSilent(file, member, now));
    }

    /** Its host accepts connections, so the network is not at fault, and the others do not wait for anything that it waits for. */
    private static List<Fact> onlyItIsSilent(CaseFile file, MemberCase member, Instant now) {
        Instant since = member.sameFailureSince();
        if (!member.look().isSilent()
                || hostMayBeDown(member)
                || since == null
                || now.isBefore(since.plus(EarlierCauses.CONFIRMATION))) {
            return List.of();
        }
        Fact accepts = Fact.observed(() -> member.name() + " accepts connections");
        if (!member.inCommittee()) {
            return List.of(accepts);
        }
        if (file.state().topology() == Topology.MESH) {
            return List.of(accepts, PeerFacts.lostTo(file, member));
        }
        boolean othersWork = file.state().picture(now).leadership().leader() != null
                && file.committee().stream()
                        .allMatch(other -> other.equals(member)
                                || file.state().serving(other.name(), now).serves());
        return List.of(
                accepts,
                Fact.of(
                        othersWork ? Truth.TRUE : Truth.UNKNOWN,
                        () -> "all other members serve under one " + file.term("leader"),
                        () -> "other members fail too",
                        () -> "whether " + member.name()
                                + " waits for something else: other members do not serve either"));
    }

    private static Fact nobodyResponds(MemberCase member) {
        return Fact.unknown(() -> "whether the fault is with " + member.name() + " or the agent: no member responds");
    }

    /** A frozen process still accepts connections, unlike a flapping host, but a TLS timeout does not show whether it did. */
    private static boolean hostMayBeDown(MemberCase member) {
        URI url = member.member().metrics();
        boolean accepts =
                !member.history().outage().wasUnreachable() && url != null && "http".equalsIgnoreCase(url.getScheme());
        return member.look().isSilent() && !accepts;
    }

    private static boolean mayFlap(MemberCase member, Instant now) {
        return hostMayBeDown(member) && !member.history().interruptions().isLong(now);
    }

    private static Step wake(CaseFile file, MemberCase member, boolean tooEarly) {
        // A member also falls silent while the external store that elects its leader hangs, which its profile's step
        // covers.
        boolean external = file.state().topology() == Topology.EXTERNAL;
        if (external ? member.history().outage().wasUnreachable() : hostMayBeDown(member)) {
            return Step.of("member-frozen.unreachable", member);
        }
        return Step.of(tooEarly ? "member-frozen.unconfirmed" : Cause.MEMBER_FROZEN, member);
    }

    /** Whoever stands still, or hardly gets to run, answers nobody. */
    private static Fact answersItsPeers(CaseFile file, MemberCase member) {
        return Fact.of(
                member.look().isSilent() && PeerFacts.keptTo(member),
                () -> "its peers have kept their " + file.term("links") + " to " + member.name()
                        + ", so it responds to them",
                () -> "its peers have not kept their " + file.term("links") + " to " + member.name() + " for long");
    }

    /** A process that stands still writes nothing; what it had written before may be read a little later. */
    private static Fact worksOn(MemberCase member) {
        Instant line = member.log().lastLine();
        boolean wrote = member.worksSilently();
        return Fact.of(
                Truth.seen(member.log().followed() || wrote, wrote),
                () -> member.name() + " was still logging at " + time(line),
                () -> member.name() + " has logged nothing since it stopped responding",
                () -> "whether " + member.name() + " is still logging (its log is not read)");
    }

    private static Fact burstsFact(MemberCase member, Instant now) {
        long breaks = member.breaks().after(inThisLife(member, now));
        if (breaks >= BURSTS && member.history().interruptions().isOver(now)) {
            return new Fact(
                    Truth.FALSE,
                    () -> member.name() + " has responded normally since "
                            + time(member.history().interruptions().endedAt()));
        }
        return Fact.of(
                breaks >= BURSTS,
                () -> member.name() + " stopped responding " + breaks + " times in 5 min and recovered in between",
                () -> member.name() + " stopped responding " + breaks + " times in 5 min");
    }

    /** Since when it has had the chance to answer in bursts: how its process before ended is another matter. */
    private static Instant inThisLife(MemberCase member, Instant now) {
        Instant recent = now.minus(ProcessFacts.RECENT);
        Instant start = member.starts().last();
        return start != null && start.isAfter(recent) ? start : recent;
    }

    /** It works, but answers late: in bursts, or not in time for any look while its log goes on. */
    private static Fact late(CaseFile file, MemberCase member, Instant now) {
        Fact bursts = burstsFact(member, now);
        if (bursts.isTrue() || !member.look().isSilent()) {
            return bursts;
        }
        Fact peers = answersItsPeers(file, member);
        return peers.isTrue() ? peers : worksOn(member);
    }

    private static Hypothesis starved(CaseFile file, MemberCase member, Instant now) {
        Instant silent = member.look().isSilent() ? member.failingSince() : null;
        Instant trouble = silent == null ? inThisLife(member, now) : silent;
        boolean answersItsPeers = answersItsPeers(file, member).isTrue();
        Fact noRestart = Starting.concerns(member) && !answersItsPeers
                ? Starting.isOver(file, member, now)
                : Fact.of(
                        member.starts().after(trouble) == 0,
                        () -> member.name() + " did not restart in that time",
                        () -> member.name() + " restarted in that time");
        List<Fact> required = new ArrayList<>(List.of(late(file, member, now), noRestart));
        if (file.nobodyAnswers() && file.members().size() > 1) {
            required.add(nobodyResponds(member));
        }
        boolean missed = member.events().recently(EventKind.BOND_SILENT, now, ProcessFacts.RECENT);
        return new Hypothesis(
                Cause.MEMBER_STARVED,
                member.name(),
                required,
                List.of(Fact.of(
                        Truth.seen(file.anyLogFollowed() || missed, missed),
                        () -> "peers missed heartbeats of " + member.name(),
                        () -> "no log shows missed heartbeats of " + member.name(),
                        () -> "whether peers missed heartbeats of " + member.name() + " (no log is read)")),
                List.of(ProcessFacts.refusing(member)),
                () -> Step.of(answersItsPeers ? "member-starved.hidden" : Cause.MEMBER_STARVED, member),
                Hypothesis.Reach.ALL.during(member.history().interruptions()));
    }
}
