package io.quorumwatch.maintenance;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.restart.Reservation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent whose clock steps, beside a peer that the test plays. */
@ExtendWith(VertxExtension.class)
class ClockStepsVertxTest {

    private static final JsonObject REQUEST = JsonObject.of("all_clusters", true, "for", "30m");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final InMemoryFleet network = new InMemoryFleet();
    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger setsReceived = new AtomicInteger();

    @TempDir
    private Path directory;

    private Vertx vertx;
    private FleetTransport peer;
    private MaintenanceManager agent;

    @BeforeEach
    void start(Vertx started) throws Exception {
        vertx = started;
        peer = network.join("peer");
        peer.respond("reservations.windows", (sender, body) -> Future.succeededFuture(body));
        peer.respond("maintenance.windows", (sender, body) -> {
            setsReceived.incrementAndGet();
            return Future.succeededFuture(Buffer.buffer());
        });
        deploy();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, -3})
    void aWindowSurvivesAStepAndOneThatWasEndedStaysEnded(int hours) throws Exception {
        Window kept = await(agent.add(REQUEST, null)).window();
        Window ended = await(agent.add(REQUEST, null)).window();
        await(agent.end(ended.id()));

        time.moveWall(Duration.ofHours(hours));
        send("maintenance", WindowSet.EMPTY);
        restart();
        time.moveWall(Duration.ofHours(-hours));
        send("maintenance", WindowSet.EMPTY.add(ended));

        assertThat(agent.schedule().windows()).containsExactly(kept);
    }

    @Test
    void deletesOnlyOnceTheClockHasBeenSteadyForAnHour() throws Exception {
        await(agent.add(REQUEST, null));
        time.pass(Duration.ofHours(1));
        send("maintenance", WindowSet.EMPTY);
        time.moveWall(Duration.ofHours(3));
        send("maintenance", WindowSet.EMPTY);

        time.pass(Duration.ofMinutes(59));
        send("maintenance", WindowSet.EMPTY);
        assertThat(stored().size()).isOne();
        assertThat(agent.schedule().windows()).isEmpty();

        time.pass(Duration.ofMinutes(1));
        send("maintenance", WindowSet.EMPTY);
        assertThat(stored().size()).isZero();
    }

    /** Version 0.13.0 deletes by its wall clock alone. */
    @Test
    void agreesWithAPeerThatHasAlreadyDeletedTheOldEntries() throws Exception {
        await(agent.add(REQUEST, null));
        time.moveWall(Duration.ofHours(3));
        int before = setsReceived.get();

        await(peer.request("agent", "maintenance.digest", Buffer.buffer(WindowSet.EMPTY.digest()), TIMEOUT));

        assertThat(setsReceived).hasValue(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, -3})
    void aReservationEndsByElapsedTime(int hours) throws Exception {
        hold(Duration.ofMinutes(10));
        time.moveWall(Duration.ofHours(hours));
        time.pass(Duration.ofMinutes(9));

        assertThat(reserve(claim("m2", Duration.ofMinutes(10))))
                .extracting(Reservation::member, Reservation::until)
                .containsExactly("m1", time.wall().plusSeconds(60));

        time.pass(Duration.ofMinutes(1));
        assertThat(isReserved()).isFalse();
        send("reservations", WindowSet.EMPTY);
        restart();
        assertThat(isReserved()).isFalse();
    }

    @Test
    void aLongReservationOutlastsAStepThatIsNeverUndone() throws Exception {
        hold(Duration.ofHours(2));
        time.moveWall(Duration.ofHours(5));
        assertThat(isReserved()).isTrue();

        time.pass(Duration.ofMinutes(90));
        send("reservations", WindowSet.EMPTY);

        assertThat(isReserved()).isTrue();
    }

    @Test
    void aReservationCanBeReleasedWhileTheClockIsAhead() throws Exception {
        hold(Duration.ofMinutes(10));
        time.moveWall(Duration.ofHours(3));

        assertThat(await(agent.reservations().release("kv", "m1", null)).any()).isTrue();
        time.moveWall(Duration.ofHours(-3));

        assertThat(isReserved()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, -3})
    void aPeersReservationCountsWhileThisClockIsWrong(int hours) throws Exception {
        Window theirs = Window.of(claim("m1", Duration.ofMinutes(10)), false, Set.of());
        time.moveWall(Duration.ofHours(hours));
        send("reservations", new WindowSet(Map.of(theirs.id(), theirs), Map.of()));

        assertThat(isReserved()).isTrue();
        time.pass(Duration.ofMinutes(10));
        assertThat(isReserved()).isFalse();
    }

    @Test
    void aReservationThatWasLoadedUnderAWrongClockReturnsWithTheRightOne() throws Exception {
        hold(Duration.ofMinutes(10));
        time.moveWall(Duration.ofHours(3));
        restart();
        time.moveWall(Duration.ofHours(-3));

        assertThat(isReserved()).isTrue();
    }

    private Reservation claim(String member, Duration length) {
        Instant now = time.wall();
        return new Reservation("kv", member, "roll", now, now.plus(length), null);
    }

    private Reservation reserve(Reservation claim) throws Exception {
        return await(agent.reservations().reserve(claim, false));
    }

    private void hold(Duration length) throws Exception {
        Reservation claim = claim("m1", length);
        assertThat(reserve(claim)).isEqualTo(claim);
    }

    private boolean isReserved() {
        return agent.reservations().active("kv", time.wall()).isPresent();
    }

    private void send(String name, WindowSet set) throws Exception {
        await(peer.request("agent", name + ".windows", WindowCodec.encode(set), TIMEOUT));
    }

    private WindowSet stored() throws Exception {
        return new WindowFile(StateDirectories.of(directory), "maintenance")
                .read()
                .set();
    }

    private void restart() throws Exception {
        await(vertx.undeploy(agent.deploymentID()));
        network.leave("agent");
        deploy();
    }

    private void deploy() throws Exception {
        agent = new MaintenanceManager(
                StateDirectories.of(directory),
                network.join("agent"),
                cluster -> null,
                schedule -> Future.succeededFuture(),
                time);
        await(vertx.deployVerticle(agent));
    }
}
