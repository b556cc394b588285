package io.quorumwatch.profile.zksync;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;

/** A node that went back while its peers did not. Its own data is older, and the chain has reverted nothing. */
public final class OlderDataDiagnosis implements Diagnosis {

    static final String SIGNAL = "rolled-back-alone";

    private static final String CAUSE = "node-data-outdated";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .filter(OlderDataDiagnosis::wentBackAlone)
                .map(node -> Hypothesis.proven(CAUSE, node.name(), proof(node), () -> Step.of(CAUSE, node)))
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase node = file.member(other.subject());
        return node != null && other.cause().equals("node-rolled-back") && wentBackAlone(node)
                ? proof(node)
                : List.of();
    }

    private static boolean wentBackAlone(MemberCase node) {
        return node.history().observed().signals().get(SIGNAL) == 1;
    }

    private static List<Fact> proof(MemberCase node) {
        return List.of(
                Fact.observed(() -> "the main node and a peer still have the blocks that " + node.name() + " lost"));
    }
}
