package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.Deriver.Derivation;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.rpc.RpcTranscript;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a {@link DependencySet} to the agent: scrapes deliver heads and take signals, and all other calls run between scrapes. */
public final class InteropDeriver implements Deriver, RpcSession {

    /** The result fields that are read. */
    public static final List<String> FAMILIES = Calls.FIELDS;

    /** Without a checkpoint, the chains are read again from when one of these began. */
    private static final Set<String> NEEDS_RESCAN = Set.of(
            "member-down",
            "member-unready",
            "messages-unread",
            "message-invalid",
            "cross-safety-violated",
            "message-undeclared",
            "message-unverified",
            "safe-message-unverified",
            "nodes-disagree",
            "blocks-unchecked",
            "transactions-missing");

    private static final Pattern REPLACED_BLOCK = Pattern.compile("block (\\d{1,18}) was (?:final|replaced)");

    private static final long IDENTIFY_SECONDS = 15;

    private final String cluster;
    private final InteropSettings settings;
    private final MessageEvents events;
    private final DependencySet set;
    private final LegacyRecording legacy;
    private Map<String, DetailBoard.MemberDetails> details = new HashMap<>();
    private @Nullable Path checkpointFile;
    private boolean checkpointFailing;
    private long checkpointLostUntil;
    private long firstHeadAt = Long.MAX_VALUE;

    /** A scraped node must not be able to pose as a recording, which speaks for all members. */
    private boolean live;

    public InteropDeriver(Profile profile, ClusterConfig config) {
        cluster = config.name();
        settings = InteropSettings.of(config.parameters());
        events = new MessageEvents(cluster);
        set = new DependencySet(settings, events);
        legacy = new LegacyRecording(set);
        set.chains.setMembers(
                config.members().stream().map(MemberConfig::name).collect(Collectors.toSet()), Long.MAX_VALUE);
    }

    @Override
    public void attach(ReaderContext context) {
        Path directory = context.stateDirectory();
        checkpointFile =
                directory == null ? null : directory.resolve("checkpoints").resolve(cluster + ".json");
        details = context.details().open(cluster);
        events.enable();
    }

    @Override
    public RpcSession rpcSession() {
        return this;
    }

    @Override
    public Inquiry inquiry(MemberConfig member) {
        live = true;
        return unused -> Question.body(List.of(Calls.head()));
    }

    /** Whether the response to a scrape contains a block. */
    public static boolean hasBlock(Page response) {
        return RpcResponse.of(response.samples(), null).stream().anyMatch(each -> Block.of(each) != null);
    }

    /** Covers an upgrade, and a reload without a state directory. A checkpoint overrides it. */
    @Override
    public void resume(Instant until, List<Verdict> active) {
        startNoLaterThan(until);
        for (Verdict verdict : active) {
            if (NEEDS_RESCAN.contains(verdict.condition())) {
                startNoLaterThan(verdict.since());
            }
            String member = verdict.subject();
            if (verdict.condition().equals("finality-violated")
                    && verdict.firing()
                    && member != null
                    && set.chains.has(member)) {
                Matcher block =
                        REPLACED_BLOCK.matcher(String.valueOf(verdict.evidence().get("says")));
                set.chains
                        .get(member)
                        .restoreViolation(
                                block.find() ? Long.parseLong(block.group(1)) : 0,
                                verdict.since().getEpochSecond());
            }
        }
    }

    private void startNoLaterThan(Instant time) {
        set.chains.all().forEach(chain -> chain.startNoLaterThan(Math.max(0, time.getEpochSecond())));
    }

    @Override
    public void keepOnly(Set<String> members) {
        set.chains.setMembers(members, set.now() == 0 ? Long.MAX_VALUE : set.now());
        details.keySet().retainAll(members);
    }

    /** Progress is measured in blocks, so it survives a step of the clock. */
    @Override
    public void startOver() {}

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        String member = look.member().name();
        List<RpcResponse> responses =
                RpcResponse.of(look.page().samples(), look.member().metrics());
        if (!live) {
            responses = RpcTranscript.replay(responses, set::accept);
        }
        set.setTime(look.answeredAt());
        RpcResponse response = responses.stream()
                .filter(each -> Set.of(Calls.HEAD, LegacyRecording.HEAD, "").contains(each.id()))
                .min(Comparator.comparing(RpcResponse::failed))
                .orElseGet(() -> RpcResponse.failure("", "the response does not contain the latest block", 0));
        Block head = Block.of(response);
        Signals.Builder signals = new Signals.Builder();
        if (head != null) {
            set.acceptHead(member, head);
            if (!live && response.id().equals(LegacyRecording.HEAD)) {
                legacy.accept(member, responses);
            }
            addHeadSignals(signals, set.chains.get(member), head, look.answeredAt());
        } else {
            set.chains.get(member).catchUp.interrupt();
        }
        ChainFollower chain = set.chains.get(member);
        chain.updateProgress(set.now());
        ChainSummary summary = new ChainSummary(chain, set.chains, set.now());
        boolean serving = head != null || response.isRateLimited();
        if (serving) {
            signals.set(Signal.IN_GROUP, 1);
            summary.addSignals(signals);
            signals.set("chain-id", chainNumber(chain.chainId()));
            signals.set("unwatched-chain", set.chains.firstUnwatched());
            ParameterEvidence.addSignals(signals, chain, set.chains);
            addReplacedBlocks(signals, chain.messages.replacements.update(chain.messages.active()));
        }
        signals.set(Signal.UNREADY, serving ? 0 : 1);
        signals.set("rate-limited", response.isRateLimited() ? 1 : 0);
        signals.set("checkpoint-failing", checkpointFailing || set.now() < checkpointLostUntil ? 1 : 0);
        String text = summary.text(response.error());
        publish(chain);
        chain.advance(settings.acknowledgedUntil());
        return new Derivation(Scope.ALL, signals.build(), null, null, Map.of(), text, false);
    }

    /** NaN for an ID that a signal cannot hold exactly. */
    static double chainNumber(@Nullable String id) {
        double number = id == null ? Double.NaN : Double.parseDouble(Hex.decimal(id));
        return number < 0x1p53 ? number : Double.NaN;
    }

    private void addHeadSignals(Signals.Builder signals, ChainFollower node, Block head, Instant now) {
        firstHeadAt = Math.min(firstHeadAt, set.now());
        Block best = set.chains.bestHead(node, head);
        double chainAge = age(set.chains.bestRecentHead(node, head), now);
        // At the start, a member that has not named its chain yet may turn out to be a better node of this one.
        boolean undecided = chainAge > IDENTIFY_SECONDS
                && set.now() - firstHeadAt < IDENTIFY_SECONDS
                && !set.chains.all().stream().allMatch(ChainFollower::isIdentified);
        boolean hidden = chainAge > IDENTIFY_SECONDS && set.chains.isCatchingUp(node);
        long peerGap = Math.max(0, best.number() - head.number());
        long lacking = node.catchUp.blocksBehind();
        signals.set(Signal.COMMIT_INDEX, (double) head.number());
        signals.set(Signal.HEAD_AGE, age(head, now));
        signals.set(Signal.SYNC_GAP, (double) Math.max(peerGap, lacking));
        signals.set("peer-gap", (double) peerGap);
        signals.set("catch-up-blocks", node.catchUp.isGaining() ? (double) lacking : 0);
        signals.set(
                "forked",
                node.dispute.isForked(
                                head, set.chains.rival(node, Long.MAX_VALUE).isPresent())
                        ? 1
                        : 0);
        signals.set("head-regression", (double) node.recentHeads.regression());
        signals.set("chain-head-age", undecided || hidden ? Double.NaN : chainAge);
    }

    private static void addReplacedBlocks(Signals.Builder signals, LongSummaryStatistics blocks) {
        signals.set("replaced-block", blocks.getCount() > 0 ? (double) blocks.getMin() : Double.NaN);
        signals.set("last-replaced-block", blocks.getMax() > blocks.getMin() ? (double) blocks.getMax() : Double.NaN);
    }

    private static double age(Block block, Instant now) {
        return Math.max(0, (now.toEpochMilli() - 1000 * block.timestamp()) / 1000.0);
    }

    @Override
    public void scrapeFailed(Look look) {
        ChainFollower chain = set.chains.get(look.member().name());
        chain.catchUp.interrupt();
        if (look.failure() == ScrapeFailure.REFUSED) {
            chain.recentHeads.restarted();
        }
        details.put(
                chain.member,
                new ChainSummary(chain, set.chains, look.answeredAt().getEpochSecond()).details());
    }

    private void publish(ChainFollower chain) {
        details.put(chain.member, new ChainSummary(chain, set.chains, set.now()).details());
    }

    @Override
    public Stream<Question> calls(String member, Lane lane) {
        return set.calls(member, lane);
    }

    @Override
    public boolean needsOwnRequest(Question call) {
        return call.id().startsWith(Calls.RANGE);
    }

    @Override
    public UnaryOperator<Map<String, String>> resultFilter() {
        return set.logFilter();
    }

    @Override
    public String epoch(String member) {
        return set.chains.get(member).heads.epoch();
    }

    @Override
    public void accept(String member, List<RpcResponse> responses) {
        set.accept(member, responses);
    }

    @Override
    public @Nullable Path checkpointFile() {
        return checkpointFile;
    }

    @Override
    public void begin(Instant now) {
        set.setTime(now);
        startNoLaterThan(now);
    }

    @Override
    public void restore(byte[] checkpoint) throws IOException {
        set.chains.restore(Checkpoint.parse(checkpoint), set.now());
        set.chains.all().forEach(this::publish);
    }

    @Override
    public void checkpointLost() {
        startNoLaterThan(Instant.ofEpochSecond(set.now()).minus(InteropSettings.MAX_EXPIRY));
        checkpointLostUntil = set.now() + Duration.ofHours(1).toSeconds();
    }

    @Override
    public Callable<byte[]> checkpoint() {
        return set.chains.checkpoint()::toBytes;
    }

    @Override
    public void checkpointWritten(boolean succeeded) {
        checkpointFailing = !succeeded;
    }
}
