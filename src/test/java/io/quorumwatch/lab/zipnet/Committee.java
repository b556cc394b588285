package io.quorumwatch.lab.zipnet;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.HttpProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A committee, its aggregator and a relay. All run in the lab's own network namespace, because they listen on the loopback address. */
final class Committee implements Cluster {

    static final int SERVERS = 3;

    private static final int AGGREGATOR_INDEX = 9;
    private static final AtomicInteger PORTS = new AtomicInteger(20_000);
    private static final Duration SHORT_TICKET = Duration.ofSeconds(100);
    private static final Duration LONG_TICKET = Duration.ofDays(30);

    private final Path program;
    private final Testbed testbed;
    private final long createdAt = Time.now();

    /** With the addresses of the previous committee, the agent would take this one for its new name. */
    private final int metricsBase = PORTS.addAndGet(100);

    /** Whether the next server to start gets a ticket that expires. Each start issues a new ticket. */
    private boolean shortTicket;

    Committee(Path program, Testbed testbed, boolean shortTicket) {
        this.program = program;
        this.testbed = testbed;
        this.shortTicket = shortTicket;
        Commands.run("printf 2 >%s/clients", testbed.files());
        launch(testbed.addService(), "relay");
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public void start(Host member) {
        launch(
                member,
                "member",
                "--with-aggregator",
                "--metrics-base=" + metricsBase,
                "--round-period-ms=2000",
                "--index=" + index(member),
                "--ticket-ttl-secs=" + (shortTicket ? SHORT_TICKET : LONG_TICKET).toSeconds());
        shortTicket = false;
    }

    private void launch(Host host, String... arguments) {
        host.start(Stream.concat(
                        Stream.of(
                                "nsenter",
                                "--net=/proc/1/ns/net",
                                "env",
                                "--chdir=" + testbed.files(),
                                "RUST_LOG=info,zipnet_node=debug,iroh=error,iroh_relay=error,noq=error",
                                program.toString()),
                        Stream.of(arguments))
                .toList());
    }

    void awaitTicketExpiry() {
        Time.sleep(SHORT_TICKET.minusMillis(Time.now() - createdAt));
    }

    /** The clients are part of the aggregator. They are served if a round finalizes. */
    @Override
    public boolean write(Host member, int bytes) {
        long before = rounds();
        return Time.await(Http.TIMEOUT, () -> rounds() > before);
    }

    private long rounds() {
        return testbed.hosts().stream()
                .mapToLong(host -> {
                    try (Stream<String> lines = Files.lines(host.log())) {
                        return lines.filter(line -> line.contains("round finalized"))
                                .count();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .sum();
    }

    @Override
    public Optional<Host> leader() {
        return testbed.hosts().stream()
                .limit(SERVERS)
                .filter(host -> new HttpProbe(url(host))
                        .get("/metrics")
                        .body()
                        .lines()
                        .anyMatch(line -> line.startsWith("mosaik_groups_leader_is_local") && line.endsWith(" 1")))
                .findFirst();
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, role: %s, metrics: '%s/metrics', logs: {file: '%s'}}"
                .formatted(
                        member.name(), index(member) < SERVERS ? "committee" : "aggregator", url(member), member.log());
    }

    @Override
    public List<String> settings() {
        return List.of("parameters: {instance: acme.mainnet}");
    }

    private URI url(Host member) {
        return URI.create("http://127.0.0.1:" + (metricsBase + index(member)));
    }

    private int index(Host member) {
        int position = testbed.hosts().indexOf(member);
        return position < SERVERS ? position : AGGREGATOR_INDEX;
    }

    @Override
    public int peerPort() {
        throw new UnsupportedOperationException("each server has its own port");
    }

    @Override
    public Undo rejectWriteCheck() {
        throw new UnsupportedOperationException("zipnet has no write check");
    }

    @Override
    public Undo lockOutClients() {
        throw new UnsupportedOperationException("the clients are part of the aggregator");
    }
}
