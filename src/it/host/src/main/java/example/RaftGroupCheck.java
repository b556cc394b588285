package example;

import io.quorumwatch.bus.HealthStatus;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * Follows three Apache Ratis processes through routine work and seven faults. Each process has an agent for its own readiness, and an agent
 * outside them notifies. That agent is replaced between faults, so that the check need not wait for its recovery periods.
 */
final class RaftGroupCheck extends GroupCheck<RatisProcesses> {

    private RaftGroupCheck(RatisProcesses group) {
        super(group);
    }

    /** Most of the time is spent waiting for notifications, so two groups run side by side. */
    static void run() throws Exception {
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.ratis", "off");
        try (RatisProcesses first = new RatisProcesses(6000);
                RatisProcesses second = new RatisProcesses(7000)) {
            FutureTask<Void> leaderFaults = new FutureTask<>(() -> {
                RaftGroupCheck check = new RaftGroupCheck(second);
                check.start(RaftMember.FOUNDERS);
                check.aRestoredBackupPages();
                second.startWriting();
                check.aStuckLeaderPagesAndItsRestartRepairs();
                check.anAddedVoterAndAKilledLeaderWarn();
                return null;
            });
            new Thread(leaderFaults).start();
            try {
                RaftGroupCheck check = new RaftGroupCheck(first);
                check.start(RaftMember.FOUNDERS);
                check.routineWorkIsSilent();
                check.aKilledFollowerWarnsAndALostMajorityPages();
            } finally {
                leaderFaults.get();
            }
        }
    }

    private void routineWorkIsSilent() throws Exception {
        try (NotifyingAgent agent = watch("3m")) {
            awaitScrapes(agent, 4);
            await("every member is ready while idle", () -> areReady(RaftMember.FOUNDERS));
            group.startWriting();
            awaitWrites();
            await("a restart is approved under writes", () -> agent.approvesRestartOf("n1"));
            for (String member : RaftMember.FOUNDERS) {
                group.kill(member);
                start(List.of(member));
                awaitWrites();
            }
            expectMessages(agent, 0);
        }
    }

    private void aKilledFollowerWarnsAndALostMajorityPages() throws Exception {
        try (NotifyingAgent agent = watch("0s")) {
            String leader = leader();
            List<String> followers = except(leader);
            group.kill(followers.get(0));
            awaitOneMessage(agent, "orders is serving, but " + followers.get(0) + " has stopped");
            awaitWrites();
            await("the survivors are ready", () -> areReady(except(followers.get(0))));
            expect(!agent.approvesRestartOf(leader), "no approval while a follower is down");

            group.kill(followers.get(1));
            awaitOneMessage(agent, "(page): orders is down");
            await("the last member is not ready", () -> group.health(leader) == 503);
            expect(agent.status() == HealthStatus.NOT_READY, "not_ready without a majority");
            expectMessages(agent, 2);

            group.stopWriting();
            aSlowReplayIsNoLoss(agent);
            anEmptyGroupPages(agent);
        }
    }

    /** The restored group elects its leader in a higher term, so only its {@code lifecycle} tells the loss from a replay. */
    private void aRestoredBackupPages() throws Exception {
        try (NotifyingAgent agent = watch("3m")) {
            for (String member : RaftMember.FOUNDERS) {
                group.backUp(member);
            }
            group.startWriting();
            await("writes that the backup lacks", () -> group.writes.get() > 10);
            group.stopWriting();
            awaitScrapes(agent, 2);
            System.out.println("Before the restore, the leader replies: " + group.reply(group.leader()));
            group.killAll();
            for (String member : RaftMember.FOUNDERS) {
                group.restore(member);
            }
            startAndExpectLoss(agent);
            System.out.println("After it: " + group.reply(group.leader()));
        }
    }

    private void aStuckLeaderPagesAndItsRestartRepairs() throws Exception {
        try (NotifyingAgent agent = watch("3m")) {
            String leader = leader();
            group.blockStateMachine(leader);
            awaitOneMessage(
                    agent, "(page): orders is down: the applied index of the leader " + leader + " is not moving");
            await("the stuck leader is not ready", () -> group.health(leader) == 503);
            await("its restart is approved", () -> agent.approvesRestartOf(leader));
            group.kill(leader);
            expectMessages(agent, 1);
            start(List.of(leader));
            awaitWrites();
        }
    }

    private void anAddedVoterAndAKilledLeaderWarn() throws Exception {
        try (NotifyingAgent agent = watch("0s")) {
            String leader = leader();
            group.addVoter("n4");
            awaitOneMessage(agent, "orders is serving, but the agent is not watching every voter");
            expect(!agent.approvesRestartOf(leader), "no approval with an unwatched voter");

            group.kill(leader);
            awaitOneMessage(agent, leader + " has stopped");
            awaitWrites();
            await("the survivors are ready", () -> areReady(except(leader)));
            expect(
                    agent.messages.stream().noneMatch(text -> text.contains("(page)")),
                    "no page, but got " + agent.messages);
        }
    }

    @Override
    void awaitWrites() throws Exception {
        long before = group.writes.get();
        await("writes succeed", () -> group.writes.get() > before + 1);
    }
}
