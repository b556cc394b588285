package io.quorumwatch.lab.score;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.cli.replay.SentMessage;
import io.quorumwatch.lab.score.Observed.Status;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a trial's score needs beyond the usual results of a replay: each member's readiness, and the number of messages. */
public final class TrialTrace {

    private final Set<String> members;
    private final Map<String, List<Status>> readiness = new TreeMap<>();
    private final List<Observed.Chat> chat = new ArrayList<>();
    private Instant now = Instant.MIN;

    TrialTrace(Set<String> members) {
        this.members = members;
    }

    public void add(MemberReading reading) {
        now = reading.answeredAt();
    }

    /** Takes the state that follows the latest reading. */
    public void add(ClusterState state) {
        for (String member : members) {
            Serving serving = state.readiness(member, now).forClients();
            new Status(now.toEpochMilli(), serving.serves() ? 200 : 503, serving.label())
                    .appendTo(readiness.computeIfAbsent(member, name -> new ArrayList<>()));
        }
    }

    public void add(SentMessage message) {
        chat.add(new Observed.Chat(message.at().toEpochMilli(), message.text()));
    }

    Map<String, List<Status>> readiness() {
        return readiness;
    }

    List<Observed.Chat> chat() {
        return chat;
    }
}
