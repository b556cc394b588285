package io.quorumwatch.profile.mosaik;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;

/** Rounds stop because of expired quotes if a healthy committee has enough clients with those publishers, and too few without them. */
public final class ExpiredQuotesDiagnosis implements Diagnosis {

    private static final String CAUSE = "client-quotes-expired";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<MemberCase> watched = CommitteeFacts.withRole(file, "client");
        List<MemberCase> expired = watched.stream()
                .filter(client -> TicketDiagnosis.hasExpiredQuote(file, client))
                .toList();
        // Clients that the agent does not watch may still take part, so nothing is proven without the registry's size.
        double clients = Math.max(ClientDiagnosis.registered(file), watched.size());
        int needed = ClientDiagnosis.needed(file);
        Fact tooFew = Fact.of(
                clients >= needed && clients - expired.size() < needed,
                () -> "the quotes of " + expired.size() + " of " + (long) clients
                        + " clients have expired, and the parameter min-participants is " + needed,
                () -> "expired quotes do not account for a lack of clients");
        List<Fact> proof = List.of(tooFew, CommitteeFacts.healthy(file));
        return expired.stream()
                .map(client -> Hypothesis.likely(CAUSE, client.name(), proof, () -> Step.of(CAUSE, client))
                        .provenBy(proof))
                .toList();
    }
}
