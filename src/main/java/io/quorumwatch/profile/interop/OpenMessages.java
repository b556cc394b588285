package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages that are not settled. */
final class OpenMessages {

    /** When there are so many, no further blocks are searched until some are settled; that the search is behind is then told. */
    private static final int MANY = 20_000;

    /** So long after its block has become final an invalid message goes on being told. */
    private static final Duration TOLD_FOR = Duration.ofDays(1);

    private final Map<String, OpenMessage> open = new LinkedHashMap<>();

    Collection<OpenMessage> all() {
        return open.values();
    }

    boolean areMany() {
        return open.size() >= MANY;
    }

    void keepOnly(Set<String> members) {
        open.values().removeIf(message -> !members.contains(message.member()));
    }

    void forget(String member) {
        open.values().removeIf(message -> message.member().equals(member));
    }

    /** The blocks of that chain to which messages refer. */
    Set<Long> heightsReferredTo(String chain) {
        Set<Long> heights = new HashSet<>();
        for (OpenMessage message : open.values()) {
            ExecutingMessage said = message.message();
            if (said != null && said.refersTo().chain().equals(chain)) {
                heights.add(said.refersTo().block());
            }
        }
        return heights;
    }

    /** Begins to count their time anew, the clock having been set back. */
    void forgetTimes() {
        open.values().forEach(OpenMessage::forgetTime);
    }

    /** Takes in what the inbox has logged in a block. */
    void add(String member, Block block, Labels log) {
        if (!block.hash().equals(log.get("blockHash"))) {
            return;
        }
        long index = Hex.number(Block.text(log, "logIndex"));
        String transaction = Hex.hash(Block.text(log, "transactionHash"));
        String data = log.get("data");
        ExecutingMessage message = ExecutingMessage.read(Answer.topics(log), data == null ? "" : data);
        open.computeIfAbsent(
                member + " " + block.hash() + " " + index,
                key -> new OpenMessage(member, block, index, transaction, message));
    }

    /**
     * A transaction must declare what its messages refer to.
     *
     * @param accessList its addresses and keys; null for a kind of transaction that has none
     */
    void learnTransaction(String hash, @Nullable String accessList) {
        Set<String> declared = accessList == null
                ? Set.of()
                : new HashSet<>(List.of(accessList.toLowerCase(Locale.ROOT).split(" ")));
        for (OpenMessage message : open.values()) {
            if (message.transaction().equals(hash)) {
                ExecutingMessage said = message.message();
                message.learnDeclared(said == null
                        || (declared.contains(ExecutingMessage.INBOX) && declared.contains(said.checksum())));
            }
        }
    }

    /**
     * Looks again at what the member's chain has executed, and lets go of what is settled: valid messages when nothing that they refer to can
     * change, and those whose block was replaced.
     *
     * @return what is open now
     */
    Tally review(String member, Chains chains, MessageCheck check, Instant now) {
        Chain chain = chains.of(member);
        Tally tally = new Tally();
        for (Iterator<OpenMessage> all = open.values().iterator(); all.hasNext(); ) {
            OpenMessage message = all.next();
            if (!message.member().equals(member)) {
                continue;
            }
            long height = message.block().number();
            Block there = message.isFinal() ? null : chains.at(chain, height);
            if (there != null && !there.hash().equals(message.block().hash())) {
                all.remove();
                continue;
            }
            if (there != null && (chain.isFinal(height) || chain.isBefore(height))) {
                message.becomesFinal();
            }
            message.stands(check.validity(message), now);
            boolean isSpokenFor = message.validity() == Validity.ELSEWHERE
                    && Boolean.TRUE.equals(message.declared())
                    && tally.knowsElsewhere();
            if (isSettled(message, check, now) || isSpokenFor) {
                all.remove();
            } else {
                tally.add(message, message.isFinal() || chain.isSafe(height));
            }
        }
        return tally;
    }

    private static boolean isSettled(OpenMessage message, MessageCheck check, Instant now) {
        if (Boolean.TRUE.equals(message.declared())) {
            if (message.validity() == Validity.EXCUSED) {
                return true;
            }
            if (message.validity() == Validity.VALID) {
                return check.refersToFinal(message);
            }
        }
        Instant since = message.since();
        return message.isFinal() && since != null && since.plus(TOLD_FOR).isBefore(now);
    }
}
