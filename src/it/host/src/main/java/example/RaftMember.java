package example;

import io.quorumwatch.raft.RaftLifecycle;
import io.quorumwatch.raft.RaftReply;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * The process of one Apache Ratis member. Its arguments are its name, the group's first port and the group's directory. Each byte of its
 * input is a command, and the end of its input ends it, so that it never outlives the check.
 */
public final class RaftMember {

    static final String HOST = "127.0.0.1";
    static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 1));
    static final List<String> FOUNDERS = List.of("n1", "n2", "n3");
    static final int HANG = 'h';

    private RaftMember() {}

    public static void main(String[] arguments) throws IOException {
        try {
            String name = arguments[0];
            int firstPort = Integer.parseInt(arguments[1]);
            Log log = new Log();
            RaftServer server = start(name, firstPort, Path.of(arguments[2]), log);
            RaftServer.Division member = server.getDivision(GROUP);
            RaftRoutes.serve(Vertx.vertx(), name, () -> reply(member), HOST, httpPort(name, firstPort))
                    .await();
            for (int command = System.in.read(); command >= 0; command = System.in.read()) {
                switch (command) {
                    case HANG -> log.gate = new CompletableFuture<>();
                    case RaftProcesses.RESUME -> log.gate.complete(null);
                    default -> throw new IllegalArgumentException("no such command: " + command);
                }
            }
        } catch (IOException | RuntimeException failure) {
            System.err.println("The member failed: " + failure);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    static RaftReply reply(RaftServer.Division member) {
        // Ask first, so that the indexes in the reply are no older than the answer.
        boolean hasAppliedLog = member.getInfo().isLeaderReady();
        RaftReply reply = RaftAdapter.reply(member);
        return hasAppliedLog ? reply.setLifecycle(RaftLifecycle.RUNNING) : reply;
    }

    /** Starts a member that is no founder. It waits until the leader adds it. */
    static RaftServer startNewcomer(String name, int firstPort, Path directory) throws IOException {
        return start(name, firstPort, directory, new Log());
    }

    private static RaftServer start(String name, int firstPort, Path directory, Log log) throws IOException {
        RaftProperties properties = new RaftProperties();
        GrpcConfigKeys.Server.setHost(properties, HOST);
        GrpcConfigKeys.Server.setPort(properties, raftPort(name, firstPort));
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.resolve(name).toFile()));
        // The default of 300 ms at most would let a busy machine cause elections.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1500, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2500, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "200ms,100000");
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(name))
                .setGroup(RaftGroup.valueOf(GROUP, peers(FOUNDERS.contains(name) ? FOUNDERS : List.of(), firstPort)))
                .setProperties(properties)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(log)
                .build();
        server.start();
        return server;
    }

    static List<RaftPeer> peers(List<String> names, int firstPort) {
        return names.stream()
                .map(name -> RaftPeer.newBuilder()
                        .setId(name)
                        .setAddress(HOST + ":" + raftPort(name, firstPort))
                        .build())
                .toList();
    }

    static int raftPort(String name, int firstPort) {
        return firstPort + 2 * (Integer.parseInt(name.substring(1)) - 1);
    }

    static int httpPort(String name, int firstPort) {
        return raftPort(name, firstPort) + 1;
    }

    /** Applies an entry once its gate is open. */
    private static final class Log extends BaseStateMachine {

        volatile CompletableFuture<Void> gate = Boolean.getBoolean(RaftProcesses.HOLDS_REPLAY)
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(null);

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            gate.join();
            return super.applyTransaction(transaction);
        }
    }
}
