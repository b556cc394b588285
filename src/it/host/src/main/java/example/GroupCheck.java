package example;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The waits and expectations that the checks of both Raft libraries share. */
abstract class GroupCheck<G extends RaftProcesses> {

    private static final int PATIENCE_SECONDS = 180;

    final G group;
    private final long startedAt = System.nanoTime();

    GroupCheck(G group) {
        this.group = group;
    }

    NotifyingAgent watch(String absenceGrace) throws Exception {
        NotifyingAgent agent = new NotifyingAgent(group, absenceGrace);
        await("a new agent is ready", agent::seesNoFault);
        return agent;
    }

    void start(List<String> members) throws Exception {
        for (String member : members) {
            group.start(member);
        }
        await("ready after a start: " + members, () -> areReady(members));
    }

    boolean areReady(List<String> members) {
        return members.stream().allMatch(member -> group.health(member) == 200);
    }

    String leader() throws Exception {
        awaitWrites();
        return group.leader();
    }

    static List<String> except(String member) {
        return RaftMember.FOUNDERS.stream().filter(name -> !name.equals(member)).toList();
    }

    abstract void awaitWrites() throws Exception;

    void awaitScrapes(NotifyingAgent agent, int rounds) throws Exception {
        int until = agent.scrapes.get() + rounds * RaftMember.FOUNDERS.size();
        await(rounds + " rounds of scrapes", () -> agent.scrapes.get() >= until);
    }

    void awaitOneMessage(NotifyingAgent agent, String part) throws Exception {
        try {
            await(part, () -> agent.messages.stream().anyMatch(text -> text.contains(part)));
        } finally {
            System.out.println("Messages: " + agent.messages);
        }
        expect(agent.messages.stream().filter(text -> text.contains(part)).count() == 1, "one message with " + part);
    }

    void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.call()) {
            expect(System.nanoTime() < deadline, what);
            TimeUnit.MILLISECONDS.sleep(100);
        }
        System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt) + " s: " + what);
    }

    static void expectMessages(NotifyingAgent agent, int count) {
        expect(agent.messages.size() == count, count + " messages, but got " + agent.messages);
    }

    static void expect(boolean condition, String description) {
        if (!condition) {
            throw new AssertionError("Expected: " + description);
        }
    }
}
