package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.OnTopic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An update, and its cluster's verdict table before and after it. */
public record TableChange(VerdictUpdate update, VerdictTable before, VerdictTable after) {

    public static TableChange applying(VerdictUpdate update, VerdictTable table) {
        return new TableChange(update, table, table.with(update));
    }

    /** What subscribers of {@code Addresses.verdict} get: the changes, and with a heartbeat every verdict of the concern. Lazy. */
    public Iterator<Verdict> published() {
        if (!update.isHeartbeat() || update.kind() == VerdictUpdate.Kind.FIGURES) {
            return transitions().iterator();
        }
        return after.entries().stream()
                .filter(entry -> entry.expiresAt() == null && entry.verdict().concern() == update.concern())
                .map(entry -> entry.equals(previous(entry)) ? entry.verdict().repeatedAt(update.at()) : entry.verdict())
                .iterator();
    }

    /** The entry on the same topic before the update. */
    public @Nullable VerdictEntry previous(OnTopic topic) {
        return before.entry(topic.condition(), topic.subject());
    }

    /** The verdicts of the update whose state, severity or reason is new, without those that only have new evidence. */
    public List<Verdict> transitions() {
        return update.isHeartbeat()
                ? update.verdicts().stream().filter(this::isTransition).toList()
                : update.verdicts();
    }

    /** Whether the update repeats known verdicts, with other numbers in their evidence at most. */
    public boolean hasOnlyNewFigures() {
        return update.isHeartbeat() && update.verdicts().stream().allMatch(this::hasOnlyNewFigures);
    }

    private boolean hasOnlyNewFigures(Verdict verdict) {
        VerdictEntry known = previous(verdict);
        if (known == null || isTransition(verdict) || !known.verdict().countsAs(verdict)) {
            return false;
        }
        Map<String, Object> earlier = known.verdict().evidence();
        return earlier.keySet().equals(verdict.evidence().keySet())
                && verdict.evidence().entrySet().stream()
                        .allMatch(entry -> entry.getValue() instanceof Number
                                || entry.getValue().equals(earlier.get(entry.getKey())));
    }

    private boolean isTransition(Verdict verdict) {
        VerdictEntry known = previous(verdict);
        return known == null
                ? verdict.state() != verdict.previous() || hasFirstReason(verdict)
                : known.isChangedBy(verdict) || !known.verdict().reason().equals(verdict.reason());
    }

    /** Every verdict starts as unknown for lack of a scrape, so another reason is a change. */
    private static boolean hasFirstReason(Verdict verdict) {
        return verdict.state() == VerdictState.UNKNOWN && !verdict.reason().equals(UnknownReason.NOT_LOOKED_YET.word());
    }
}
