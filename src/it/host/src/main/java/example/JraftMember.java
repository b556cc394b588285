package example;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The process of one SOFAJRaft member, with the arguments of {@link RaftMember}. Each byte of its input is a command. */
public final class JraftMember {

    /** From now on, it proposes five entries a second while it leads. */
    static final int WRITE = 'w';

    /** Its state machine skips the next closure. */
    static final int LOSE_CLOSURE = 'l';

    static final int HANG = 'h';
    static final int SHUT_DOWN = 's';

    private JraftMember() {}

    public static void main(String[] arguments) {
        try {
            String name = arguments[0];
            int firstPort = Integer.parseInt(arguments[1]);
            Log log = new Log();
            NodeImpl node = start(name, firstPort, Files.createDirectories(Path.of(arguments[2], name)), log);
            JraftAdapter adapter = new JraftAdapter(node);
            RaftRoutes.serve(Vertx.vertx(), name, adapter::reply, RaftMember.HOST, RaftMember.httpPort(name, firstPort))
                    .await();
            for (int command = System.in.read(); command >= 0; command = System.in.read()) {
                switch (command) {
                    case WRITE -> {
                        var unused = Executors.newSingleThreadScheduledExecutor()
                                .scheduleWithFixedDelay(
                                        () -> {
                                            var unusedResult = propose(node, adapter, ByteBuffer.allocate(1));
                                        },
                                        0,
                                        200,
                                        TimeUnit.MILLISECONDS);
                    }
                    case LOSE_CLOSURE -> log.losesClosure.set(true);
                    case HANG -> log.gate = new CompletableFuture<>();
                    case RaftProcesses.RESUME -> log.gate.complete(null);
                    case SHUT_DOWN -> node.shutdown();
                    default -> throw new IllegalArgumentException("no such command: " + command);
                }
            }
        } catch (IOException | RuntimeException | LinkageError failure) {
            System.err.println("The member failed: " + failure);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static CompletableFuture<Status> propose(NodeImpl node, JraftAdapter adapter, ByteBuffer data) {
        CompletableFuture<Status> done = new CompletableFuture<>();
        node.apply(new Task(data, done::complete));
        return adapter.track(done);
    }

    private static NodeImpl start(String name, int firstPort, Path directory, Log log) {
        NodeOptions options = new NodeOptions();
        options.setInitialConf(new Configuration(
                RaftMember.FOUNDERS.stream().map(each -> peer(each, firstPort)).toList()));
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setFsm(log);
        // The default of one second would let a busy machine cause elections.
        options.setElectionTimeoutMs(2000);
        PeerId self = peer(name, firstPort);
        BoltRpcServer server = new BoltRpcServer(new RpcServer(self.getIp(), self.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        return (NodeImpl) new RaftGroupService("orders", self, options, server).start();
    }

    private static PeerId peer(String name, int firstPort) {
        return new PeerId(RaftMember.HOST, RaftMember.raftPort(name, firstPort));
    }

    /** Applies an entry once its gate is open. */
    private static final class Log extends StateMachineAdapter {

        final AtomicBoolean losesClosure = new AtomicBoolean();
        volatile CompletableFuture<Void> gate = Boolean.getBoolean(RaftProcesses.HOLDS_REPLAY)
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(null);

        @Override
        public void onApply(Iterator entries) {
            for (; entries.hasNext(); entries.next()) {
                gate.join();
                if (entries.done() != null && !losesClosure.getAndSet(false)) {
                    entries.done().run(Status.OK());
                }
            }
        }
    }
}
