package io.quorumwatch.profile.vault;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;

/**
 * A node whose last response reported a storage error, and whose scrapes have timed out since, still has that fault. Vault reports such
 * an error for a few seconds, and then blocks on its backend.
 */
public final class StorageDiagnosis implements Diagnosis {

    private static final String CAUSE = "storage-failing";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .filter(StorageDiagnosis::hangsAfterStorageError)
                .map(node -> Hypothesis.proven(
                        CAUSE,
                        node.name(),
                        List.of(Fact.observed(() ->
                                node.name() + " could not read its storage backend, and has not responded since")),
                        () -> Step.of(CAUSE, node)))
                .toList();
    }

    private static boolean hangsAfterStorageError(MemberCase node) {
        MemberReading last = node.page();
        return last != null
                && node.look().isSilent()
                && last.signals().get("storage-error") > 0
                && last.signals().get("elected-externally") > 0;
    }
}
