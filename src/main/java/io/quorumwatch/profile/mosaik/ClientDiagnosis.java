package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A healthy committee that has too few clients for a round. */
public final class ClientDiagnosis implements Diagnosis {

    /** Clients are registered within one gossip cycle of 15 s after the committee began; with twice that they have had their time. */
    private static final Duration REGISTERED_AGAIN = Duration.ofSeconds(30);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return List.of(clientsAbsent(file, now));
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
                () -> empty ? "rounds are finalized without participants" : count.get(),
                count,
                () -> known
                        ? "whether rounds need the unregistered clients: " + count.get()
                        : "how many clients are registered");
        int answering =
                (int) file.committee().stream().filter(MemberCase::answers).count();
        Fact committee = Fact.of(
                answering == file.committee().size()
                        && file.leaders().size() == 1
                        && !file.stands(Condition.PARTITION)
                        && !file.stands(Condition.BOND_MISSING),
                () -> "all committee servers respond and are bonded, with one leader",
                () -> "the committee itself is degraded");
        List<Fact> required = new ArrayList<>(List.of(nobody, committee));
        for (MemberCase member : file.members()) {
            if (member.role().equals("aggregator") && member.looked() && !member.answers()) {
                required.add(new Fact(
                        Truth.UNKNOWN,
                        () -> "whether clients are connected: " + member.name()
                                + ", which registers them, does not respond"));
            }
        }
        return new Hypothesis(
                "clients-absent",
                null,
                required,
                List.of(Fact.of(
                        missing,
                        () -> "fewer clients are registered than expected",
                        () -> "no shortage of clients is known")),
                List.of(),
                () -> step(file));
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
    private static Step step(CaseFile file) {
        for (MemberCase member : file.members()) {
            if (member.role().equals("aggregator") && member.member().logs() != null) {
                return Step.of("clients-absent.aggregator-log", member);
            }
        }
        return Step.of("clients-absent");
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
}
