package example;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/** Three {@link RaftMember} processes with real sockets, and a client that writes to them. */
final class RatisProcesses extends RaftProcesses {

    /** How many writes have succeeded. */
    final AtomicLong writes = new AtomicLong();

    private final List<RaftServer> newcomers = new ArrayList<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final RaftClient client;
    private Future<?> writing = CompletableFuture.completedFuture(null);

    RatisProcesses(int lowestPort) throws IOException {
        super(RaftMember.class, lowestPort);
        client = newClient();
    }

    private RaftClient newClient() {
        return RaftClient.newBuilder()
                .setProperties(new RaftProperties())
                .setRaftGroup(RaftGroup.valueOf(RaftMember.GROUP, RaftMember.peers(RaftMember.FOUNDERS, firstPort)))
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                        300, TimeDuration.valueOf(200, TimeUnit.MILLISECONDS)))
                .build();
    }

    void blockStateMachine(String name) throws IOException {
        send(name, RaftMember.HANG);
    }

    /** Adds a voter through the library's own API. It runs in this process, and has no reply. */
    void addVoter(String name) throws IOException {
        newcomers.add(RaftMember.startNewcomer(name, firstPort, directory));
        List<String> voters = new ArrayList<>(RaftMember.FOUNDERS);
        voters.add(name);
        try (RaftClient admin = newClient()) {
            admin.admin().setConfiguration(RaftMember.peers(voters, firstPort));
        }
    }

    void startWriting() {
        writing = writer.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    }

    void stopWriting() {
        writing.cancel(false);
    }

    private void write() {
        try {
            writes.addAndGet(client.io().send(Message.valueOf("order")).isSuccess() ? 1 : 0);
        } catch (IOException failed) {
            System.out.println("A write failed: " + failed.getClass().getSimpleName());
        }
    }

    @Override
    public void close() throws IOException {
        writer.shutdownNow();
        super.close();
        client.close();
        for (RaftServer newcomer : newcomers) {
            newcomer.close();
        }
    }
}
