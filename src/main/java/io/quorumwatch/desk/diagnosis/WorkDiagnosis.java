package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** What a healthy committee lacks to do its work: clients, a fast disk, a fast network. */
final class WorkDiagnosis implements Diagnosis {

    /** Clients are registered within one gossip cycle of 15 s after the committee began; with twice that they have had their time. */
    private static final Duration REGISTERED_AGAIN = Duration.ofSeconds(30);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        hypotheses.add(clientsAbsent(file, now));
        for (MemberCase member : file.committee()) {
            hypotheses.add(
                    slow(file, member, Cause.DISK_SLOW, List.of(Condition.FSYNC_SLOW, Condition.BACKEND_COMMIT_SLOW)));
            hypotheses.add(slow(file, member, Cause.NETWORK_SLOW, List.of(Condition.PEER_ROUND_TRIP_SLOW)));
        }
        return hypotheses;
    }

    /**
     * Rounds without anybody, or a registry that holds fewer than a round needs. That fewer have come than were launched is no proof: a round
     * may do without them.
     */
    private static Hypothesis clientsAbsent(CaseFile file, Instant now) {
        double registered = registered(file);
        int needed = Math.max(1, file.plan().minParticipants());
        boolean empty = file.stands(Condition.PARTICIPANTS_ZERO);
        boolean missing = file.stands(Condition.CLIENTS_MISSING);
        boolean known = !Double.isNaN(registered) && (registered >= needed || !registersAnew(file, now));
        Supplier<String> count = () -> "the client registry holds " + (long) registered + ", a round needs " + needed;
        Fact nobody = Fact.of(
                empty || (known && registered < needed) ? Truth.TRUE : known && !missing ? Truth.FALSE : Truth.UNKNOWN,
                () -> empty ? "rounds open and close with nobody in them" : count.get(),
                count,
                () -> known
                        ? "whether the clients are needed that have not registered: " + count.get()
                        : "how many clients are registered");
        int answering =
                (int) file.committee().stream().filter(MemberCase::answers).count();
        Fact committee = Fact.of(
                answering == file.committee().size()
                        && file.leaders().size() == 1
                        && !file.stands(Condition.PARTITION)
                        && !file.stands(Condition.BOND_MISSING),
                () -> "the whole committee answers with all its bonds, and one member leads",
                () -> "the committee itself is not whole");
        List<Fact> required = new ArrayList<>(List.of(nobody, committee));
        for (MemberCase member : file.members()) {
            if (member.role().equals("aggregator") && member.looked() && !member.answers()) {
                required.add(new Fact(
                        Truth.UNKNOWN,
                        () -> "whether the clients are there: " + member.name()
                                + ", through which they come, does not answer us"));
            }
        }
        return new Hypothesis(
                Cause.CLIENTS_ABSENT,
                null,
                required,
                List.of(Fact.of(
                        missing,
                        () -> "fewer clients are registered than expected",
                        () -> "no shortage of clients is known")),
                List.of(),
                () -> Remedies.clients(look(file)));
    }

    /** Whether some member began so shortly ago that the clients may not have come to it again. */
    private static boolean registersAnew(CaseFile file, Instant now) {
        for (MemberCase member : file.committee()) {
            Instant begun = member.begunAt();
            if (begun != null && now.isBefore(begun.plus(REGISTERED_AGAIN))) {
                return true;
            }
        }
        return false;
    }

    /** The aggregator logs each client that it registers; the committee's pages count them. */
    private static String look(CaseFile file) {
        for (MemberCase member : file.members()) {
            if (member.role().equals("aggregator") && member.member().logs() != null) {
                return Steps.readLog(member.member(), "registering client");
            }
        }
        return file.committee().isEmpty()
                ? "look for 'registering client' in the aggregator's log"
                : Steps.page(file.committee().get(0).member(), "zipnet_client_registry_size");
    }

    /** As many as the leader knows, who opens the rounds; where that is not known, as any other does. */
    private static double registered(CaseFile file) {
        List<String> leaders = file.leaders();
        double most = Double.NaN;
        for (MemberCase member : file.committee()) {
            double size = member.signal(Signal.CLIENTS_REGISTERED);
            if (!Double.isNaN(size) && leaders.equals(List.of(member.name()))) {
                return size;
            }
            most = Double.isNaN(most) ? size : Double.isNaN(size) ? most : Math.max(most, size);
        }
        return most;
    }

    private static Hypothesis slow(CaseFile file, MemberCase member, Cause cause, List<Condition> conditions) {
        Verdict said = conditions.stream()
                .filter(condition -> file.stands(condition, member.name()))
                .map(condition -> file.verdicts().of(condition, member.name()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        Fact slow = Fact.of(
                said != null,
                () -> said == null
                        ? ""
                        : member.name() + ": " + said.condition() + " since " + Fact.time(said.since()) + ", "
                                + Fact.inWords(said.evidence()),
                () -> member.name() + " is not beyond its limits");
        return new Hypothesis(
                cause,
                member.name(),
                List.of(slow),
                List.of(),
                List.of(),
                () -> cause == Cause.DISK_SLOW ? Remedies.disk(member.member()) : Remedies.network(member.member()),
                new Hypothesis.Reach(null, null, null, said == null || !said.firing()));
    }
}
