package example;

import java.io.IOException;
import java.util.List;

/** Follows three SOFAJRaft processes through routine work, a stuck leader and a loss of data. It runs apart from {@link Host}, which has no protobuf. */
public final class JraftGroupCheck extends GroupCheck<RaftProcesses> {

    private JraftGroupCheck(RaftProcesses group) {
        super(group);
    }

    public static void main(String[] arguments) throws Exception {
        expect(System.getProperty("java.class.path").contains("protobuf-java-3."), "SOFAJRaft keeps its own protobuf");
        try (RaftProcesses group = new RaftProcesses(JraftMember.class, 6000)) {
            JraftGroupCheck check = new JraftGroupCheck(group);
            check.start(RaftMember.FOUNDERS);
            check.routineWorkIsSilent();
            check.aStuckLeaderAndLostDataPage();
        }
    }

    private void routineWorkIsSilent() throws Exception {
        try (NotifyingAgent agent = watch("3m")) {
            awaitScrapes(agent, 3);
            await("every member is ready while idle", () -> areReady(RaftMember.FOUNDERS));
            for (String member : RaftMember.FOUNDERS) {
                group.send(member, JraftMember.WRITE);
            }
            awaitWrites();
            await("a restart is approved under writes", () -> agent.approvesRestartOf("n1"));
            aLostClosureStopsWaiting();
            for (String member : RaftMember.FOUNDERS) {
                group.send(member, JraftMember.SHUT_DOWN);
                await("a stopping member is not ready", () -> group.health(member) == 503);
                group.kill(member);
                start(List.of(member));
                group.send(member, JraftMember.WRITE);
                awaitWrites();
            }
            expectMessages(agent, 0);
        }
    }

    private void aLostClosureStopsWaiting() throws Exception {
        String leader = leader();
        group.send(leader, JraftMember.LOSE_CLOSURE);
        awaitWrites();
        await("no proposal waits", () -> group.reply(leader).getDouble("oldest_wait_seconds") == 0);
    }

    private void aStuckLeaderAndLostDataPage() throws Exception {
        try (NotifyingAgent agent = watch("3m")) {
            String leader = leader();
            group.send(leader, JraftMember.HANG);
            awaitOneMessage(
                    agent, "(page): orders is down: the leader " + leader + " is not completing writes in time");
            await("only the leader is not ready", () -> group.health(leader) == 503 && areReady(except(leader)));
            await("its restart is approved", () -> agent.approvesRestartOf(leader));

            aSlowReplayIsNoLoss(agent);
            anEmptyGroupPages(agent);
        }
    }

    @Override
    void awaitWrites() throws Exception {
        long before = applied();
        await("writes succeed", () -> applied() > before + 2);
    }

    /** The reply fails if the member's role changes while the adapter reads it. */
    private long applied() {
        try {
            return group.reply("n1").getLong("applied_index");
        } catch (IOException failed) {
            return 0;
        }
    }
}
