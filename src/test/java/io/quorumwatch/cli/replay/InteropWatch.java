package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MessageReport;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.rpc.AnswerParser;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.scrape.RpcCoordinator;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two chains and an agent in virtual time. Only sockets and the disk are replaced; requests, parsing, scheduling and rules are the real ones. */
final class InteropWatch implements AgentClock {

    static final Duration BLOCK = Duration.ofSeconds(FakeChain.BLOCK_SECONDS);
    static final Instant GENESIS = Instant.parse("2026-12-21T03:00:00Z");

    private static final Profiles PROFILES = Profiles.load();
    private static final String CONFIGURATION = """
            clusters:
              - name: superchain
                profile: interop
                parameters: {PARAMETERS}
                members:
                  - {name: a, metrics: "http://127.0.0.1:8545"}
                  - {name: b, metrics: "http://127.0.0.1:9545/v2/provider-key"}
            """;

    private record Event(Instant at, long order, Runnable action) {}

    final FakeChain a = new FakeChain(901, GENESIS);
    final FakeChain b = new FakeChain(902, GENESIS);
    final FakeNode nodeA = new FakeNode(a);
    final FakeNode nodeB = new FakeNode(b);

    /** A second node of chain a, which is a member only {@link #withSpare}. */
    final FakeNode spare = new FakeNode(a);

    final VirtualWatch judge;
    final List<MemberReading> readings = new ArrayList<>();
    final List<Look> recording = new ArrayList<>();

    /** Takes effect at the next restart. */
    String yaml;

    private final DetailBoard board = new DetailBoard();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparing(Event::at).thenComparingLong(Event::order));
    private final boolean recorded;
    private ClusterConfig cluster;
    private LookReader reader;
    private RpcSession session;
    private RpcCoordinator coordinator;
    private Instant now = GENESIS.plusSeconds(3600);
    private long order;

    InteropWatch() {
        this("", false);
    }

    /** The chains are an hour old. Blocks are safe after a minute and finalized after half an hour. */
    InteropWatch(String parameters, boolean recorded) {
        this(recorded, CONFIGURATION.replace("PARAMETERS", parameters));
    }

    static InteropWatch withSpare() {
        return new InteropWatch(
                false,
                CONFIGURATION.replace("PARAMETERS", "") + "      - {name: spare, metrics: 'http://127.0.0.1:8546'}\n");
    }

    private InteropWatch(boolean recorded, String yaml) {
        this.recorded = recorded;
        this.yaml = yaml;
        judge = new VirtualWatch(yaml, now, profile -> FamilyFilter.NONE);
        startAgent();
        passTime(Duration.ZERO);
    }

    private void startAgent() {
        events.clear();
        cluster = VirtualWatch.config(yaml);
        reader = PROFILES.readerFor(cluster);
        reader.attach(new ReaderContext(null, board));
        session = Objects.requireNonNull(reader.rpcSession());
        session.begin(recorded ? now.plus(BLOCK) : now);
        coordinator = new RpcCoordinator(session, recorded, this);
    }

    @Override
    public Instant wall() {
        return now;
    }

    @Override
    public long nanos() {
        return Duration.between(GENESIS, now).toNanos();
    }

    byte[] checkpoint() {
        try {
            return session.checkpoint().call();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    void agentRestarts() {
        agentRestarts(checkpoint());
    }

    /** Kills the agent with its requests in flight, and starts another one from the journal and the given checkpoint. */
    void agentRestarts(byte @Nullable [] checkpoint) {
        startAgent();
        reader.resume(judge.memory().at(), judge.memory().standing());
        try {
            if (checkpoint != null) {
                session.restore(checkpoint);
            }
        } catch (IOException damaged) {
            session.checkpointLost();
        }
        judge.agentRestartsAt(now);
    }

    /** A log on chain a that can be referenced. */
    CrossChainMessage sentByA() {
        CrossChainMessage sent = a.send("ten");
        watchFor(Duration.ofSeconds(4));
        return sent;
    }

    /** Executes a message with a wrong payload in the next block of b, and returns the transaction hash. */
    @CanIgnoreReturnValue
    String forge() {
        return b.execute(a.send("ten").withPayload("a thousand"));
    }

    /** The chains advance while the agent is not running. */
    void passTime(Duration duration) {
        now = now.plus(duration);
        a.mineUntil(now);
        b.mineUntil(now);
    }

    void watchFor(int seconds) {
        watchFor(Duration.ofSeconds(seconds));
    }

    /** Each step mines a block, scrapes, and runs all requests that complete before the next step. */
    void watchFor(Duration duration) {
        for (long step = duration.dividedBy(BLOCK); step > 0; step--) {
            passTime(BLOCK);
            Instant tick = now;
            cluster.members().forEach(this::scrape);
            while (!events.isEmpty() && events.element().at().isBefore(tick.plus(BLOCK))) {
                Event event = events.remove();
                now = Instants.later(now, event.at());
                event.action().run();
                cluster.members().forEach(member -> Stream.of(Lane.values()).forEach(lane -> send(member, lane)));
            }
            now = tick;
        }
    }

    private void scrape(MemberConfig member) {
        Instant asked = now;
        exchange(member, Objects.requireNonNull(reader.inquiry(member)), result -> {
            Look look = coordinator.scraped(
                    new Look(cluster.name(), member, asked, now, result.failure(), result.page(), false));
            MemberReading reading = reader.read(look);
            recording.add(look);
            readings.add(reading);
            judge.accept(reading);
        });
    }

    private void send(MemberConfig member, Lane lane) {
        String body = coordinator.next(member.name(), lane);
        if (body != null) {
            exchange(member, previous -> body, result -> {
                if (result.failure() == null) {
                    coordinator.completed(member, lane, result.page());
                } else {
                    coordinator.failed(member.name(), lane, result.failure().word());
                }
            });
        }
    }

    private void exchange(MemberConfig member, Inquiry request, Consumer<PageResult> handler) {
        FakeNode node = switch (member.name()) {
            case "a" -> nodeA;
            case "spare" -> spare;
            default -> nodeB;
        };
        Inquiry inquiry = coordinator.limit(member.name(), request);
        String body = inquiry.next(null);
        FakeNode.Reply reply = body == null || node.down ? null : node.handle(body, now);
        UnaryOperator<Map<String, String>> filter = session.resultFilter();
        events.add(new Event(body == null ? now : now.plus(node.latency), order++, () -> {
            if (reply == null) {
                handler.accept(new PageResult(ScrapeFailure.REFUSED, Page.EMPTY));
            } else if (reader.format().refusal(reply.status()) != null) {
                inquiry.refused(reply.status(), reply.retryAfter());
                handler.accept(new PageResult(ScrapeFailure.BAD_STATUS, Page.EMPTY));
            } else {
                handler.accept(parse(reply.body(), filter));
            }
        }));
    }

    PageResult parse(String body) {
        return parse(body, result -> result);
    }

    private PageResult parse(String body, UnaryOperator<Map<String, String>> filter) {
        PageParser parser = new AnswerParser(reader.wantedFamilies(), filter);
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        parser.reset();
        var unused = parser.accept(bytes, 0, bytes.length);
        return parser.finish();
    }

    Verdict verdict(String condition, String member) {
        return Objects.requireNonNull(judge.last(new Topic(condition, member)));
    }

    String says(String condition, String member) {
        return String.valueOf(verdict(condition, member).evidence().get("says"));
    }

    ChainProgress progress(String member) {
        return Objects.requireNonNull(
                Objects.requireNonNull(board.members(cluster.name()).get(member))
                        .progress());
    }

    Stream<MessageReport> messages() {
        return board.members(cluster.name()).values().stream()
                .flatMap(details -> details.messages().get());
    }

    /** The transactions of the messages that have a status. */
    List<String> transactions(MessageStatus status) {
        return messages()
                .filter(message -> message.status() == status)
                .map(MessageReport::transactionHash)
                .toList();
    }
}
