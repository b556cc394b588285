package io.quorumwatch.profile.mosaik;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One member is expelled by all others while it lives: its ticket has expired, clocks differ, its image is another, or it is in
 * another group. The library refuses them all with the same words, so they are told apart as far as the evidence goes.
 */
public final class TicketDiagnosis implements Diagnosis {

    private static final String EXPIRED = "attestation-expired";

    /** A ticket that ran out matters for as long as nobody renews it; so does what a log said about an image or a clock. */
    private static final Duration TICKET = Duration.ofHours(1);

    /** Clocks that agree so well do not explain a refusal. */
    private static final Duration SAME_CLOCK = Duration.ofSeconds(5);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            Expulsion expulsion = Expulsion.of(file, member, now);
            if (hasTickets(file)) {
                String offset = WrongClocks.offset(file, member).orElse(null);
                hypotheses.add(expired(member, expulsion, offset != null, now));
                hypotheses.add(skewed(member, expulsion, offset, now));
                hypotheses.add(otherImage(member, expulsion, now));
                hypotheses.add(refused(member, expulsion));
            }
            hypotheses.add(wrongSecret(member, expulsion, now));
        }
        for (Verdict refusal : file.verdicts().symptoms(Condition.ATTESTATION_REFUSED)) {
            MemberCase member = file.member(refusal.subject());
            if (member != null && !member.inCommittee()) {
                hypotheses.add(refusedPublisher(
                        member, refusal, WrongClocks.offset(file, member).orElse(null)));
            }
        }
        return hypotheses;
    }

    /** Clients and aggregators have no bonds, so the log lines behind the condition are the only evidence. */
    private static Hypothesis refusedPublisher(MemberCase member, Verdict refusal, @Nullable String offset) {
        String cause = causeOf(refusal, offset);
        Fact logged = Fact.of(
                refusal.text("line") != null,
                () -> member.name() + " is refused repeatedly: " + refusal.text("line"),
                () -> member.name() + " is no longer refused");
        Hypothesis likely = Hypothesis.likely(cause, member.name(), List.of(logged), () -> step(cause, member, offset));
        return new Hypothesis(
                cause,
                member.name(),
                likely.required(),
                likely.supporting(),
                likely.excluding(),
                likely.next(),
                likely.reach().endedIf(refusal.recovering()),
                List.of(logged));
    }

    private static String causeOf(Verdict refusal, @Nullable String offset) {
        return switch (String.valueOf(refusal.text("cause"))) {
            case "expired" -> offset == null ? EXPIRED : "clock-skew";
            case "clock-skew" -> "clock-skew";
            case "other-image" -> "image-mismatch";
            default -> offset == null ? "attestation-refused" : "clock-skew";
        };
    }

    /** Whether the logs prove that this client or aggregator is still refused for an expired quote. */
    static boolean hasExpiredQuote(CaseFile file, MemberCase publisher) {
        return file.verdicts().symptoms(Condition.ATTESTATION_REFUSED).stream()
                .filter(refusal -> publisher.name().equals(refusal.subject()))
                .filter(refusal -> !refusal.recovering() && refusal.text("line") != null)
                .anyMatch(refusal -> causeOf(
                                refusal, WrongClocks.offset(file, publisher).orElse(null))
                        .equals(EXPIRED));
    }

    private static Step step(String cause, MemberCase member, @Nullable String offset) {
        return offset == null ? Step.of(cause, member) : Step.of(cause, member).with("offset", offset);
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        boolean network =
                other.cause().equals(Cause.NETWORK_PARTITION) || other.cause().equals(Cause.LINK_CUT);
        return network ? List.of(anyRefused(file, now)) : List.of();
    }

    private static boolean hasTickets(CaseFile file) {
        return file.plan().timing(Condition.ATTESTATION_REFUSED) != null
                || file.plan().timing(Condition.ATTESTATION_EXPIRING) != null;
    }

    /**
     * Where a member is refused, it is alone because the others do not want it, and not because of the network. That may part the others
     * all the same.
     */
    private static Fact anyRefused(CaseFile file, Instant now) {
        List<String> names = file.committee().stream()
                .filter(member -> member.refusals().explainsSymptoms(now) || ranOut(member, now))
                .filter(member -> member.unlinkedSince() != null)
                .map(MemberCase::name)
                .toList();
        boolean hidden = hasTickets(file)
                && (!file.anyLogFollowed()
                        || file.committee().stream()
                                .filter(member -> member.unlinkedSince() != null)
                                .map(member -> Expulsion.of(file, member, now))
                                .anyMatch(expulsion -> expulsion.refused().truth() == Truth.UNKNOWN));
        return Fact.of(
                Truth.seen(
                        !hidden || !names.isEmpty(),
                        !names.isEmpty() && file.shape().partsWithout(names) < 2),
                () -> "the others refuse " + Fact.list(names) + " as unauthorized, or its ticket expired",
                () -> names.isEmpty()
                        ? "no member is refused"
                        : "members other than " + Fact.list(names) + " are also partitioned",
                () -> "whether any member is refused as unauthorized ("
                        + (file.anyLogFollowed() ? "the logs that are read would not show it" : "no log is read")
                        + ")");
    }

    /** Whether the member's ticket has run out by our own clock, as its page says. */
    static boolean ranOut(MemberCase member, Instant now) {
        Instant ends = ends(member);
        return ends != null && !ends.isAfter(now);
    }

    /** When the member's ticket ends, as its page says at present; null when it does not, or names no date. */
    private static @Nullable Instant ends(MemberCase member) {
        return Instants.ofEpochSeconds(member.signal(Signal.ATTESTATION_EXPIRY));
    }

    /**
     * By our clock and its page a ticket has run out, or not yet; where no page tells, by a line, unless its clock is
     * wrong or its image is another.
     */
    private static Hypothesis expired(MemberCase member, Expulsion expulsion, boolean wrongClock, Instant now) {
        Instant ticket = member.events().last(EventKind.TICKET_EXPIRED);
        Instant quote = member.events().last(EventKind.QUOTE_EXPIRED);
        Instant ends = ends(member);
        boolean ranOut = ranOut(member, now);
        boolean said = saidExpired(member, now);
        boolean otherwise = wrongClock
                || member.events().recently(EventKind.CLOCK_OFF, now, TICKET)
                || member.saidSincePeace(EventKind.IMAGE_REFUSED, now, TICKET);
        Truth truth = ends != null ? Truth.of(ranOut) : said && !otherwise ? Truth.TRUE : Truth.UNKNOWN;
        Instant when = ranOut ? ends : ticket == null ? quote : ticket;
        Fact over = Fact.of(
                truth,
                () -> "the ticket of " + member.name() + " expired at " + time(when),
                () -> "the ticket of " + member.name() + " is valid until " + time(ends),
                () -> "when the ticket of " + member.name() + " expires (peers log it at DEBUG only)");
        // Who is alone from the moment on at which its ticket ran out needs no log to be understood.
        boolean plain =
                ranOut && expulsion.alone().isTrue() && expulsion.refused().truth() == Truth.UNKNOWN;
        return new Hypothesis(
                        EXPIRED,
                        member.name(),
                        plain ? List.of(over, expulsion.alone()) : List.of(expulsion.refused(), over),
                        List.of(expulsion.alone()),
                        List.of(),
                        () -> Step.of(EXPIRED, member))
                .provenBy(List.of(over));
    }

    private static boolean saidExpired(MemberCase member, Instant now) {
        return member.saidSincePeace(EventKind.TICKET_EXPIRED, now, TICKET)
                || member.events().recently(EventKind.QUOTE_EXPIRED, now, TICKET);
    }

    /** A line or a measurement shows that a clock is off, or peers hold a ticket for expired that by our clock is not. */
    private static Hypothesis skewed(MemberCase member, Expulsion expulsion, @Nullable String offset, Instant now) {
        Instant ends = ends(member);
        boolean tooEarly = saidExpired(member, now) && ends != null && ends.isAfter(now.plus(SAME_CLOCK));
        boolean said = member.events().recently(EventKind.CLOCK_OFF, now, TICKET);
        // A refusal with a known reason is not the clock's.
        boolean measured = offset != null
                && !ranOut(member, now)
                && !member.saidSincePeace(EventKind.IMAGE_REFUSED, now, TICKET)
                && !member.saidSincePeace(EventKind.SECRET_REFUSED, now, TICKET);
        Fact off = Fact.of(
                measured || said || tooEarly ? Truth.TRUE : ranOut(member, now) ? Truth.FALSE : Truth.UNKNOWN,
                () -> measured
                        ? "the clock of " + member.name() + " is off by " + offset
                        : said
                                ? "a log reports clock skew"
                                : "peers reject the ticket of " + member.name()
                                        + " as expired, but it is valid by the agent's clock",
                () -> "the ticket has also expired by the agent's clock",
                () -> "whether the clocks of " + member.name() + " and its peers agree");
        return new Hypothesis(
                        "clock-skew",
                        member.name(),
                        List.of(expulsion.refused(), off),
                        List.of(expulsion.alone()),
                        List.of(),
                        () -> step("clock-skew", member, offset))
                .provenBy(List.of(off));
    }

    private static Hypothesis otherImage(MemberCase member, Expulsion expulsion, Instant now) {
        boolean said = member.saidSincePeace(EventKind.IMAGE_REFUSED, now, TICKET);
        Fact other = Fact.of(
                said ? Truth.TRUE : ranOut(member, now) || saidExpired(member, now) ? Truth.FALSE : Truth.UNKNOWN,
                () -> "a log shows that the measurements of " + member.name() + " do not match",
                () -> "its ticket was refused as expired",
                () -> "whether the image of " + member.name()
                        + " matches the committee's (the logs do not distinguish this from an expired ticket)");
        return new Hypothesis(
                        "image-mismatch",
                        member.name(),
                        List.of(expulsion.refused(), other),
                        List.of(expulsion.alone()),
                        List.of(),
                        () -> Step.of("image-mismatch", member))
                .provenBy(List.of(other));
    }

    private static Hypothesis refused(MemberCase member, Expulsion expulsion) {
        return new Hypothesis(
                "attestation-refused",
                member.name(),
                expulsion.required(),
                expulsion.refused().truth() == Truth.UNKNOWN
                        ? List.of()
                        : List.of(Fact.of(
                                member.refusals().attempts() > 1,
                                () -> member.name() + " was refused "
                                        + member.refusals().attempts() + " times",
                                () -> member.name() + " was refused no more than once")),
                List.of(),
                () -> Step.of("attestation-refused", member));
    }

    private static Hypothesis wrongSecret(MemberCase member, Expulsion expulsion, Instant now) {
        Fact secret = Fact.of(
                member.saidSincePeace(EventKind.SECRET_REFUSED, now, TICKET),
                () -> "peers refused its group secret at "
                        + time(member.events().last(EventKind.SECRET_REFUSED)),
                () -> "no log shows that its group secret was refused");
        return new Hypothesis(
                        Cause.WRONG_GROUP,
                        member.name(),
                        List.of(secret),
                        List.of(expulsion.alone()),
                        List.of(),
                        () -> Step.of(Cause.WRONG_GROUP, member))
                .provenBy(List.of(secret));
    }
}
