package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.Episodes;
import io.quorumwatch.state.LinkHistory;
import io.quorumwatch.state.MemberHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member's network, or a single link, that keeps failing and returning. It replaces the causes that each interruption looks like. */
final class FlappingDiagnosis implements Diagnosis {

    private static final int MIN_FLAPS = 2;

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            Episodes episodes = flapsOf(file, member.history(), now);
            if (episodes != null) {
                hypotheses.add(flapping(
                        member.name(), "the network of ", episodes, Step.of(Cause.LINK_FLAPPING, member), now));
            }
        }
        for (LinkHistory link : file.history().links()) {
            if (flaps(link, now)) {
                Step step = Step.of(Cause.LINK_FLAPPING).with("link", link.name());
                hypotheses.add(flapping(link.name(), "the link ", link.interruptions(), step, now));
            }
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        boolean replaced = switch (other.cause()) {
            case Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED ->
                member != null && flapsOf(file, member.history(), now) != null;
            case Cause.NETWORK_SLOW ->
                (member == null || !member.history().fallsBehind(now))
                        && !consider(file, now).isEmpty();
            case Cause.LINK_FLAPPING ->
                file.history().links().stream()
                        .anyMatch(link -> link.name().equals(other.subject()) && hasFlappingEnd(file, link, now));
            default ->
                NetworkDiagnosis.restsOnlyOn(other, file, link -> flaps(link, now) || hasFlappingEnd(file, link, now));
        };
        return replaced ? List.of(new Fact(Truth.TRUE, () -> "the network keeps failing and returning")) : List.of();
    }

    private static boolean hasFlappingEnd(CaseFile file, LinkHistory link, Instant now) {
        return flapsOf(file, link.first(), now) != null || flapsOf(file, link.second(), now) != null;
    }

    /** The interruptions that show the member's own network to flap: those of its scrapes, or of several of its links. */
    private static @Nullable Episodes flapsOf(CaseFile file, MemberHistory member, Instant now) {
        if (flaps(member.interruptions(), now)) {
            return member.observed().stopped() ? null : member.interruptions();
        }
        List<Episodes> links = file.history().links().stream()
                .filter(link -> link.hasEnd(member) && flaps(link, now))
                .map(LinkHistory::interruptions)
                .sorted(Comparator.comparing(Episodes::firstAt))
                .toList();
        return links.size() > 1 ? links.get(0) : null;
    }

    private static boolean flaps(LinkHistory link, Instant now) {
        return flaps(link.interruptions(), now) && !link.isSaturated(now);
    }

    private static boolean flaps(Episodes episodes, Instant now) {
        return episodes.flaps(now) >= MIN_FLAPS;
    }

    private static Hypothesis flapping(String subject, String kind, Episodes episodes, Step step, Instant now) {
        int flaps = episodes.flaps(now);
        List<Fact> repeated = List.of(new Fact(
                Truth.TRUE,
                () -> kind + subject + " has failed briefly " + flaps + " times since "
                        + Fact.time(episodes.firstAt())));
        // An interruption is noticed some seconds after it begins.
        Instant from = episodes.firstAt().minus(CaseFile.SETTLES);
        return new Hypothesis(
                Cause.LINK_FLAPPING,
                subject,
                repeated,
                List.of(new Fact(Truth.TRUE, () -> "no process stopped or restarted in between")),
                List.of(),
                () -> step,
                new Hypothesis.Reach(from, null, null, false, false, true).during(episodes));
    }
}
