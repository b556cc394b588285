package example;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The waits and expectations that the checks of both Raft libraries share. */
abstract class GroupCheck<G extends RaftProcesses> {

    private static final int PATIENCE_SECONDS = 180;

    /** There is a round each second, and {@code history-lost} is pending for 10 s. */
    private static final int ROUNDS_BEYOND_PENDING = 14;

    private static final String LOSS = "came back without data";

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

    /** Restarts the whole group on its data, and keeps every state machine from applying the log for a while. */
    void aSlowReplayIsNoLoss(NotifyingAgent agent) throws Exception {
        group.killAll();
        for (String member : RaftMember.FOUNDERS) {
            group.start(member, true);
        }
        await("a leader that has applied nothing", this::hasLeader);
        awaitScrapes(agent, ROUNDS_BEYOND_PENDING);
        JsonObject held = group.reply(group.leader());
        System.out.println("The leader replies: " + held);
        expect(held.getLong("applied_index") < held.getLong("commit_index"), "the replay is still held");
        for (String member : RaftMember.FOUNDERS) {
            group.send(member, RaftProcesses.RESUME);
        }
        await("ready after the replay", () -> areReady(RaftMember.FOUNDERS));
        awaitScrapes(agent, 2);
        expect(
                agent.conditions.stream().noneMatch(each -> each.startsWith("history-"))
                        && agent.messages.stream().noneMatch(text -> text.contains(LOSS)),
                "nothing about lost data, but got " + agent.conditions + " and " + agent.messages);
    }

    private boolean hasLeader() {
        try {
            return group.leader() != null;
        } catch (IOException starting) {
            return false;
        }
    }

    /** Nothing may write meanwhile, because the condition ends at the old index. */
    void anEmptyGroupPages(NotifyingAgent agent) throws Exception {
        group.killAll();
        for (String member : RaftMember.FOUNDERS) {
            group.empty(member);
        }
        startAndExpectLoss(agent);
    }

    void startAndExpectLoss(NotifyingAgent agent) throws Exception {
        start(RaftMember.FOUNDERS);
        await("history-lost fires", () -> agent.conditions.contains("history-lost"));
        awaitScrapes(agent, 2);
        awaitOneMessage(agent, LOSS);
        expect(agent.messages.stream().anyMatch(text -> text.contains("(page)") && text.contains(LOSS)), "it pages");
    }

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
