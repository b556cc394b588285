package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import io.quorumwatch.source.rpc.RpcSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The chains that execute one another's messages. Routes calls and responses between their followers and their open messages. */
final class DependencySet {

    /** Scanning pauses at this many open messages, shared among the members. Blocks then stay queued, and the lag is reported. */
    private static final int MAX_OPEN = 50_000;

    /** The backfill of a chain waits while this many of its messages are undecided. */
    private static final int MAX_UNDECIDED = 500;

    /** After this long, undecided messages in finalized blocks make way for a waiting backfill. */
    private static final long EVICT_SECONDS = 600;

    /** Messages this close to the head are verified on the head lane, until a call for them fails. */
    private static final int URGENT_BLOCKS = 64;

    private static final long MAX_LOOK_BACK_SECONDS = Duration.ofHours(12).toSeconds();

    final ChainRegistry chains;

    private final MessageVerifier verifier;

    /** The time of the latest scrape in epoch seconds. Responses carry no time of their own, which keeps replays exact. */
    private long now;

    private boolean lookBack = true;

    DependencySet(InteropSettings settings, MessageEvents events) {
        chains = new ChainRegistry(settings.chains(), this::reorg);
        verifier = new MessageVerifier(chains, settings, events);
    }

    long now() {
        return now;
    }

    void setTime(Instant time) {
        now = time.getEpochSecond();
    }

    /** For recordings that have already decided how far back each chain is read. */
    void disableLookBack() {
        lookBack = false;
    }

    Stream<Question> calls(String member, Lane lane) {
        ChainFollower node = chains.get(member);
        Stream<Question> status = lane == Lane.HEAD ? node.statusCalls() : Stream.empty();
        if (!node.isIdentified()) {
            return status;
        }
        List<Question> evidence = new ArrayList<>();
        for (ChainFollower chain : chains.all()) {
            long urgentAbove = chain.heads.height() - URGENT_BLOCKS;
            for (TrackedMessage message : chain.messages.active()) {
                Lane own = message.execution.block() > urgentAbove && message.error == null ? Lane.HEAD : Lane.BACKFILL;
                for (TrackedMessage.Fetch fetch : message.fetches) {
                    if (own == lane && fetch.node().equals(node)) {
                        evidence.add(fetch.call());
                    }
                }
            }
        }
        return Stream.concat(
                Stream.concat(status, evidence.stream()), hasRoom(node, lane) ? node.scanCalls(lane) : Stream.empty());
    }

    /** Keeps the source logs that messages are waiting for. */
    LogFilter logFilter() {
        Map<String, Set<Long>> wanted = new HashMap<>();
        for (ChainFollower chain : chains.all()) {
            for (TrackedMessage message : chain.messages.active()) {
                Block source = message.pass == null ? null : message.pass.source;
                Identifier id = message.identifier();
                if (source != null && id != null) {
                    wanted.computeIfAbsent(source.hash(), hash -> new HashSet<>())
                            .add(id.logIndex());
                }
            }
        }
        return new LogFilter(wanted);
    }

    private boolean hasRoom(ChainFollower chain, Lane lane) {
        int free = MAX_OPEN / chains.all().size() - chain.messages.open().size();
        return lane == Lane.HEAD ? free > -MAX_UNDECIDED : free > 0 && chain.messages.undecided() < MAX_UNDECIDED;
    }

    void accept(String member, List<RpcResponse> responses) {
        if (!chains.has(member)) {
            return;
        }
        Map<String, RpcResponse> byId = new HashMap<>();
        for (RpcResponse received : responses) {
            int separator = received.id().indexOf(RpcSession.EPOCH_SEPARATOR);
            RpcResponse response =
                    separator < 0 ? received : received.withId(received.id().substring(0, separator));
            if (separator >= 0
                    && chains.get(member)
                            .heads
                            .isObsolete(received.id().substring(separator + RpcSession.EPOCH_SEPARATOR.length()))) {
                continue;
            }
            if (response.id().equals(Calls.CHAIN)) {
                identify(member, response);
            }
            chains.get(member).accept(response, now);
            byId.put(response.id(), response);
        }
        ChainFollower node = chains.get(member);
        if (node.start() && lookBack) {
            coverOpenMessages();
        }
        for (ChainFollower chain : chains.all()) {
            chain.messages.active().forEach(message -> message.accept(node, byId));
            evaluate(chain, message -> message.dirty);
        }
    }

    private void identify(String member, RpcResponse response) {
        String id =
                response.results().isEmpty() ? null : response.results().get(0).get("value");
        if (id != null && id.matches("0x\\p{XDigit}{1,64}")) {
            chains.identify(member, Hex.plain(id.toLowerCase(Locale.ROOT)), now);
        }
    }

    /** A message is open until both of its blocks are finalized, so every chain is read from the oldest finalized time in the set. */
    private void coverOpenMessages() {
        long oldest = chains.all().stream()
                .flatMap(chain -> Stream.ofNullable(chain.finalized.block()))
                .mapToLong(Block::timestamp)
                .min()
                .orElse(0);
        for (ChainFollower chain : chains.all()) {
            Block own = chain.finalized.block();
            if (own != null) {
                chain.coverage.extendTo(own.number()
                        - (long) Math.ceil(
                                Math.min(MAX_LOOK_BACK_SECONDS, own.timestamp() - oldest) / chain.blockSeconds()));
            }
        }
    }

    /** Applies a scraped head, evaluates the messages that waited for it, and closes those that are settled. */
    void acceptHead(String member, Block head) {
        ChainFollower node = chains.get(member);
        chains.updateDisputes(node);
        node.acceptHead(head, now);
        chains.electSources();
        closeSettled(node);
        for (ChainFollower chain : chains.all()) {
            evaluate(chain, message -> chain.equals(node) || message.fetches.isEmpty());
            if (chain.messages.active().stream()
                    .anyMatch(message -> message.impact != Impact.NONE && message.impact != Impact.CROSS_SAFE)) {
                node.safe.refresh();
            }
        }
    }

    private void evaluate(ChainFollower chain, Predicate<TrackedMessage> which) {
        chain.messages.active().stream()
                .filter(which)
                .toList()
                .forEach(message -> verifier.evaluate(chain, message, now));
    }

    private void closeSettled(ChainFollower chain) {
        long undecidedLimit = hasRoom(chain, Lane.BACKFILL) ? MessageTable.RETENTION_SECONDS : EVICT_SECONDS;
        boolean unknownChainReported = false;
        for (TrackedMessage message : List.copyOf(chain.messages.open())) {
            Identifier id = message.identifier();
            ChainFollower source = id == null ? null : chains.source(id.chain());
            if (message.sourceMember != null && (source == null || !source.member.equals(message.sourceMember))) {
                message.sourceMember = null;
                chain.messages.reverify(message, now);
            }
            boolean finalized = chain.heads.isSettled(message.execution.block());
            boolean expired = finalized && message.age(now) > MessageTable.RETENTION_SECONDS;
            boolean close;
            if (message.hasFailed()) {
                close = expired;
            } else if (message.isUndecided()) {
                close = finalized && message.age(now) > undecidedLimit;
            } else if (message.validity == Validity.UNKNOWN_CHAIN) {
                // There can be any number of these, so the oldest represents them all.
                close = source == null && (expired || unknownChainReported);
                unknownChainReported = true;
            } else {
                close = id == null
                        || source == null
                        || (message.pass == null && finalized && source.heads.isSettled(id.block()));
            }
            if (close) {
                close(chain, message);
            }
        }
    }

    private void close(ChainFollower chain, TrackedMessage message) {
        chain.messages.close(message);
        if (message.isUndecided() || message.status == MessageStatus.DISPUTED) {
            BlockRange block = BlockRange.of(message.execution.block());
            chain.coverage.requeue(block);
            chain.coverage.giveUp(block, ChainProgress.Reason.UNVERIFIABLE, now);
        }
    }

    private void reorg(ChainFollower node, long kept) {
        for (ChainFollower chain : chains.all()) {
            for (TrackedMessage message : chain.messages.open()) {
                Identifier id = message.identifier();
                if ((chain.equals(node) && message.execution.block() > kept)
                        || (id != null && node.member.equals(message.sourceMember) && id.block() > kept)) {
                    chain.messages.reverify(message, now);
                }
            }
        }
    }
}
