package example;

import io.quorumwatch.raft.RaftLifecycle;
import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftRole;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/** Reads the state of an Apache Ratis member. Some of its getters take a lock. */
public final class RaftAdapter {

    private RaftAdapter() {}

    static RaftReply reply(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        RaftReply reply = new RaftReply().setId(member.getId().toString());
        LifeCycle.State state = info.getLifeCycleState();
        if (state == LifeCycle.State.NEW || state == LifeCycle.State.STARTING) {
            return reply.setLifecycle(RaftLifecycle.STARTING);
        }
        if (!info.isAlive()) {
            return reply.setError("Ratis is " + info.getLifeCycleState());
        }
        if (!member.getRaftLog().isOpened()) {
            return reply.setError("its Raft log is closed, as after a failed write");
        }
        RoleInfoProto role = info.getRoleInfoProto();
        RaftPeerId leader = info.getLeaderId();
        List<ServerRpcProto> contacts = role.hasFollowerInfo() && leader != null
                ? List.of(role.getFollowerInfo().getLeaderInfo())
                : role.getLeaderInfo().getFollowerInfoList();
        long committed = member.getRaftLog().getLastCommittedIndex();
        return reply.setRole(
                        info.isListener()
                                ? RaftRole.LEARNER
                                : RaftRole.valueOf(role.getRole().name()))
                .setTerm(info.getCurrentTerm())
                .setLeader(leader == null ? null : leader.toString())
                .setPeers(contacts.stream()
                        .filter(contact -> contact.getLastRpcElapsedTimeMs() < 5000)
                        .map(contact -> contact.getId().getId().toStringUtf8())
                        .toList())
                .setVoters(member.getRaftConf().getCurrentPeers().stream()
                        .map(voter -> voter.getId().toString())
                        .toList())
                .setCommitIndex(committed)
                .setAppliedIndex(info.getLastAppliedIndex())
                .setPendingProposals(member.getRaftLog().getNextIndex() - 1 - committed);
    }
}
