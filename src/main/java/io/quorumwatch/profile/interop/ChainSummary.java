package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents the state of one chain as signals, as a line of evidence, and as details for the API and metrics. */
record ChainSummary(ChainFollower chain, ChainRegistry chains, long now) {

    private static final int MAX_TEXT = 200;

    /** A fetch that takes longer than this is worth mentioning. */
    private static final long OVERDUE_SECONDS = 30;

    /** Twice what a verification pass needs. */
    private static final int MAX_RESPONSES = 8;

    /** The time for a source node to restart and catch up. */
    private static final long RESTART_SECONDS = 270;

    void addSignals(Signals.Builder signals) {
        signals.set(Signal.MESSAGES_OPEN, chain.messages.open().size());
        signals.set(Signal.MESSAGES_UNREAD, chain.unreadSeconds(now));
        signals.set(
                Signal.MESSAGES_UNDECIDED,
                messages(ChainSummary::isUnverified)
                        .mapToDouble(this::waitingSeconds)
                        .max()
                        .orElse(0));
        long stuck = messages(this::isStuckAndSafe).count();
        boolean restored = messages(this::isUnverifiedAndSafe).anyMatch(message -> message.since < message.loadedAt);
        signals.set("messages-unverified-safe", stuck == 0 && restored ? Double.NaN : (double) stuck);
        signals.set(Signal.MESSAGES_INVALID, count(message -> message.status == MessageStatus.INVALID));
        signals.set(Signal.MESSAGES_INVALID_SAFE, count(message -> message.impact == Impact.CROSS_SAFE));

        double missing = (double) messages(message -> message.declared == null && message.age(now) > OVERDUE_SECONDS)
                .count();
        double undeclared = count(TrackedMessage::isUndeclared);
        signals.set(Signal.MESSAGES_UNDECLARED, undeclared == 0 && missing > 0 ? Double.NaN : undeclared);
        signals.set("transactions-missing", missing);
        signals.set("messages-disputed", (double)
                messages(message -> message.impact == Impact.DISPUTED || message.impact == Impact.SAFETY_DISPUTED)
                        .count());
        signals.set("blocks-unchecked", (double) chain.coverage.uncheckedBlocks());
        // A node that now serves another chain has not violated finality.
        signals.set(Signal.FINALITY_BROKEN, chain.replacedFinalized() < 0 ? 0 : chain.isIdentified() ? 1 : Double.NaN);
        signals.set("safe-head-age", age(chain.safe.block()));
        signals.set("finalized-head-age", age(chain.finalized.block()));
    }

    /** Zero is a claim about every block, so it is unknown until the chain has been read. */
    private double count(Predicate<TrackedMessage> which) {
        long count = messages(which).count();
        return count > 0 || chain.isCaughtUp() ? (double) count : Double.NaN;
    }

    /** Unknown for a message that was just restored, so that a restart neither raises nor resolves an alert. */
    private double waitingSeconds(TrackedMessage message) {
        return message.since < message.loadedAt && message.age(now) < OVERDUE_SECONDS
                ? Double.NaN
                : (double) Math.max(0, now - message.since);
    }

    private double age(@Nullable Block tag) {
        return tag == null ? Double.NaN : (double) Math.max(0, chain.heads.time() - tag.timestamp());
    }

    private Stream<TrackedMessage> messages(Predicate<TrackedMessage> which) {
        return chain.messages.active().stream().filter(which);
    }

    private static boolean isUnverified(TrackedMessage message) {
        return message.status == MessageStatus.PENDING || message.validity == Validity.UNKNOWN_CHAIN;
    }

    private boolean isUnverifiedAndSafe(TrackedMessage message) {
        Block safe = chain.heads.safe();
        return isUnverified(message) && safe != null && message.execution.block() <= safe.number();
    }

    /** Leaves out messages that only wait for their turn in a backlog, or for a node that restarts. */
    private boolean isStuckAndSafe(TrackedMessage message) {
        return isUnverifiedAndSafe(message)
                && (message.age(now) > RESTART_SECONDS
                        || (message.pass != null && message.pass.responses > MAX_RESPONSES));
    }

    /** The most important problems, within the length of a reading's complaint; null if there are none. */
    @Nullable
    String text(@Nullable String scrapeError) {
        List<String> parts = new ArrayList<>();
        if (chain.replacedFinalized() >= 0) {
            parts.add("finalized block " + chain.replacedFinalized() + " was replaced");
        }
        Optional.ofNullable(chain.catchUp.rewind()).ifPresent(parts::add);
        Optional<TrackedMessage> worst = messages(
                        message -> message.hasFailed() || message.age(now) > OVERDUE_SECONDS || isStuckAndSafe(message))
                .max(Comparator.comparing((TrackedMessage message) -> message.impact == Impact.CROSS_SAFE)
                        .thenComparing(TrackedMessage::isUndeclared)
                        .thenComparing(message -> message.impact)
                        .thenComparing(this::isStuckAndSafe));
        worst.map(this::describe).ifPresent(parts::add);
        chain.coverage.unchecked().stream()
                .filter(range -> range.reason() != ChainProgress.Reason.ACKNOWLEDGED)
                .findFirst()
                .ifPresent(range -> parts.add("blocks " + range.from() + " to " + range.to() + " are unchecked ("
                        + range.reason().word() + ")"));
        if (chain.scanLagSeconds() > OVERDUE_SECONDS) {
            parts.add(chain.coverage.queuedBlocks() + " blocks queued");
        }
        if (scrapeError != null) {
            parts.add(scrapeError);
        } else if (chain.lastError() != null) {
            parts.add("last RPC error: " + chain.lastError());
        }
        String text = String.join("; ", parts);
        String transaction = worst.map(message -> "; transaction " + message.execution.transaction())
                .orElse("");
        return text.isEmpty()
                ? null
                : truncate(text.length() + transaction.length() <= MAX_TEXT ? text + transaction : text);
    }

    private String describe(TrackedMessage message) {
        String problem = message.validity.text();
        if (message.isUndeclared() && message.impact == Impact.NONE) {
            problem = "is not in its transaction's access list";
        } else if (isStuckAndSafe(message)) {
            problem =
                    (chain.heads.isSettled(message.execution.block()) ? "is finalized" : "is safe") + " but unverified";
        } else if (message.isUndecided()) {
            problem = Validity.PENDING.text();
        }
        Identifier id = message.identifier();
        return (message.impact == Impact.DISPUTED || message.impact == Impact.SAFETY_DISPUTED
                        ? disputants(id) + " disagree: "
                        : "")
                + "block " + message.execution.block() + " log " + message.execution.logIndex() + " " + problem
                + (id == null ? "" : " (" + id.text() + ")")
                + (isUnverified(message) ? obstacle(message) : "");
    }

    private static String obstacle(TrackedMessage message) {
        if (message.error != null) {
            return ": " + message.error;
        }
        return message.sourceKeepsFailing() && message.sourceMember != null
                ? ": node " + message.sourceMember + " returns no logs"
                : "";
    }

    private String disputants(@Nullable Identifier id) {
        ChainFollower source = id == null ? null : chains.source(id.chain());
        if (id == null || source == null) {
            return "nodes";
        }
        return source.member + " and " + chains.rival(source, id.block()).orElse(chain).member;
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 1) + "…";
    }

    /** Counts are listed for every source chain from the start, so that {@code increase()} sees the first event. */
    DetailBoard.MemberDetails details() {
        String chainId = chain.chainId();
        if (chainId == null || chain.heads.head() == null) {
            return new DetailBoard.MemberDetails(Map.of(), null, Stream::empty);
        }
        Map<String, Long> heads = new TreeMap<>(Map.of("latest", chain.heads.height()));
        Optional.ofNullable(chain.safe.block()).ifPresent(block -> heads.put(Calls.SAFE, block.number()));
        Optional.ofNullable(chain.finalized.block()).ifPresent(block -> heads.put(Calls.FINALIZED, block.number()));
        List<ChainProgress.MessageCount> counts = new ArrayList<>();
        for (String source : chains.labels()) {
            for (MessageStatus status : EnumSet.complementOf(EnumSet.of(MessageStatus.PENDING))) {
                counts.add(new ChainProgress.MessageCount(source, status, chain.messages.total(source, status)));
            }
        }
        Coverage coverage = chain.coverage;
        String error = chain.lastError();
        ChainProgress progress = new ChainProgress(
                Hex.decimal(chainId),
                heads,
                coverage.first(),
                coverage.checkedBlocks(),
                coverage.queuedBlocks(),
                chain.unreadSeconds(now),
                coverage.unchecked(),
                chain.messages.undecided(),
                counts,
                error == null ? null : truncate(error));
        Collection<TrackedMessage.State> states = chain.messages.publish();
        return new DetailBoard.MemberDetails(
                Map.of(), progress, () -> states.stream().map(state -> state.report(chain.member, progress.chain())));
    }
}
