package io.quorumwatch.fleet.transport.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An echo server stands in for Hazelcast, and the test decides whether DNS lists its own address. */
class MembershipGateVertxTest implements MembershipGate.Admission {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final int port = FreePorts.takeStable(1).get(0);
    private final List<NetSocket> reached = new CopyOnWriteArrayList<>();
    private final List<String> echoed = new CopyOnWriteArrayList<>();
    private final AtomicInteger closed = new AtomicInteger();
    private NetClient client;
    private volatile boolean listed;
    private volatile boolean known;

    @Override
    public boolean admits(InetAddress address) {
        return known;
    }

    @Override
    public void refresh() {
        known = listed;
    }

    @BeforeEach
    void start() throws Exception {
        NetServer echo = time.await(time.vertx()
                .createNetServer()
                .connectHandler(socket -> {
                    reached.add(socket);
                    var unused = socket.pipeTo(socket);
                })
                .listen(0, loopback.getHostAddress()));
        MembershipGate gate = new MembershipGate(
                new InetSocketAddress(loopback, port), new InetSocketAddress(loopback, echo.actualPort()), this, time);
        assertThat(time.await(time.vertx().deployVerticle(gate))).isNotEmpty();
        client = time.vertx().createNetClient();
    }

    @Test
    void aStrangerNeverReachesHazelcastAndIsClosedAfterTheHold() throws Exception {
        send(connect(), "hello");

        time.run(MembershipGate.HOLD.minusSeconds(5));
        assertThat(closed).hasValue(0);

        time.eventually("it is closed", () -> assertThat(closed).hasValue(1));
        assertThat(reached).isEmpty();
    }

    @Test
    void aPeerThatDnsListsLateLosesNoByteAndStaysWhenDnsDropsIt() throws Exception {
        NetSocket peer = connect();
        send(peer, "hello");
        time.run(Duration.ofSeconds(30));

        listed = true;
        time.eventually("it is piped", () -> assertThat(String.join("", echoed)).isEqualTo("hello"));

        listed = false;
        time.run(MembershipGate.HOLD.multipliedBy(2));
        send(peer, " again");
        time.eventually(
                "it is still piped", () -> assertThat(String.join("", echoed)).isEqualTo("hello again"));

        time.await(reached.get(0).close());
        time.eventually("the end is passed on", () -> assertThat(closed).hasValue(1));
    }

    @Test
    void strangersTakeOnlyALimitedNumberOfSockets() throws Exception {
        for (int i = 0; i < MembershipGate.MAX_HELD + 3; i++) {
            send(connect(), "hello");
        }

        time.eventually("the oldest are closed", () -> assertThat(closed).hasValue(3));
        assertThat(reached).isEmpty();
    }

    @Test
    void aListedAddressKeepsItsOldestConnectionsAndRegainsTheRoomOfClosedOnes() throws Exception {
        listed = true;
        known = true;
        NetSocket peer = connect();
        for (int i = 1; i < MembershipGate.MAX_PER_ADDRESS + 3; i++) {
            var unused = connect();
        }
        time.eventually("the newest are closed", () -> {
            assertThat(closed).hasValue(3);
            assertThat(reached).hasSize(MembershipGate.MAX_PER_ADDRESS);
        });
        send(peer, "hello");
        time.eventually(
                "the first is still piped",
                () -> assertThat(String.join("", echoed)).isEqualTo("hello"));

        time.await(reached.get(0).close());
        time.eventually("the end is passed on", () -> assertThat(closed).hasValue(4));
        time.eventually("another is admitted", () -> {
            var unused = client.connect(port, loopback.getHostAddress());
            assertThat(reached).hasSizeGreaterThan(MembershipGate.MAX_PER_ADDRESS);
        });
    }

    private NetSocket connect() throws Exception {
        return time.await(client.connect(port, loopback.getHostAddress())
                .map(socket -> socket.handler(bytes -> echoed.add(bytes.toString()))
                        .closeHandler(end -> closed.incrementAndGet())));
    }

    private void send(NetSocket socket, String text) throws Exception {
        time.await(socket.write(text));
    }
}
