package example;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Three MicroRaft nodes under writes, on a network in memory that can delay or drop a node's messages. */
final class RaftGroup implements AutoCloseable {

    static final List<String> NAMES = List.of("n1", "n2", "n3");

    final Map<String, RaftNode> nodes = new ConcurrentHashMap<>();
    final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    final Set<String> delayed = ConcurrentHashMap.newKeySet();
    private final Vertx vertx;

    private record Id(String name) implements RaftEndpoint {
        @Override
        public Object getId() {
            return name;
        }
    }

    RaftGroup(Vertx vertx) {
        this.vertx = vertx;
        List<RaftEndpoint> members = NAMES.stream().<RaftEndpoint>map(Id::new).toList();
        RaftConfig config = RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(4)
                .build();
        for (String name : NAMES) {
            nodes.put(
                    name,
                    RaftNode.newBuilder()
                            .setGroupId("orders")
                            .setLocalEndpoint(new Id(name))
                            .setInitialGroupMembers(members)
                            .setConfig(config)
                            .setTransport(new Network())
                            .setStateMachine(new Counter())
                            .build());
        }
        nodes.values().forEach(node -> node.start().join());
        vertx.setPeriodic(
                50,
                timer -> nodes.values().forEach(node -> {
                    var unused = node.replicate("increment");
                }));
    }

    void stop(String name) {
        nodes.remove(name).terminate().join();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    private final class Network implements Transport {

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            RaftNode node = nodes.get(target.getId());
            if (node != null && isReachable(target) && isReachable(message.getSender())) {
                vertx.setTimer(delayed.contains(target.getId()) ? 2000 : 1, timer -> node.handle(message));
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return !cutOff.contains(endpoint.getId());
        }
    }

    private static final class Counter implements StateMachine {

        private long value;

        @Override
        public Object runOperation(long index, Object operation) {
            return ++value;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept(value);
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            value = (Long) chunks.get(0);
        }

        @Override
        public Object getNewTermOperation() {
            return "increment";
        }
    }
}
