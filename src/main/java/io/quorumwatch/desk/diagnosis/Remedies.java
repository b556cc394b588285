package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.MemberConfig;
import org.jspecify.annotations.Nullable;

/** What to do first about each cause, with the cluster's own names in it. Incidents say it, and the runbook says it before there is one. */
final class Remedies {

    /** What began apart often comes together by itself. */
    private static final String LET_IT_MEND = "wait one minute for it to mend itself, then ";

    static final String STORE_FIRST = "do not restart it before what it holds is stored";

    private Remedies() {}

    /** For a condition of a member that needs no search for its cause; null for all others. */
    public static @Nullable String of(Condition condition, MemberConfig member) {
        return switch (condition) {
            case CRASH_LOOP -> Steps.readLog(member, Steps.HOW_IT_ENDED);
            case ATTESTATION_EXPIRING ->
                Steps.restart(member) + ", which fetches a new quote; with several such members, one after the other";
            case DATABASE_FULL, DATABASE_QUOTA_LOW -> Steps.makeRoom(member);
            case HISTORY_LOST ->
                "unless it was restored or emptied on purpose, stop whoever writes to it; on " + Steps.host(member)
                        + ": check that --data-dir is the old one and is mounted (findmnt), and start all members over their old"
                        + " directories; if those are gone, restore the last snapshot";
            case MEMBER_DEGRADED -> Steps.readLog(member, "degraded|behind") + "; then " + Steps.restart(member);
            case COMPONENT_AFFECTED, MEMBER_UNREADY, SYNC_BEHIND -> Steps.health(member);
            case DATA_DIVERGED -> "take " + member.name() + " out of service; then " + Steps.health(member);
            case MESSAGE_INVALID ->
                "switch the failsafe of the interop filter on, so that no further messages are taken in; then watch until the"
                        + " block has been replaced, which ends this finding";
            case CROSS_SAFETY_VIOLATED, MESSAGE_UNDECLARED ->
                "switch the failsafe of the interop filter on and pause the bridge of " + member.name()
                        + "; then call whoever maintains the chain";
            case FINALITY_VIOLATED ->
                "ask another node of the same chain for that block; if it shows the new one too, pause the bridge of "
                        + member.name() + " and call whoever maintains the chain";
            case MESSAGE_UNVERIFIED ->
                "look at the node of the chain that the message refers to; where none is watched, add one, or name all chains of"
                        + " the set in parameters.chains";
            case CHAIN_STALLED, MESSAGES_UNREAD -> Steps.inspect(member, "interop");
            case LEAD_CHANGE_STUCK -> Steps.readLog(member, "preflight|drain|flush|write_failed");
            case QUORUM_WRITES_LOST -> Steps.readLog(member, "write_path_switched|quorum_rollback|degraded");
            case OBJECT_STORAGE_BEHIND -> Steps.readLog(member, "flush|object_storage") + "; " + STORE_FIRST;
            default -> null;
        };
    }

    static String ownNetwork() {
        return "on the host of the agent: check its own network and name resolution (ip route, ping a member), then look from another"
                + " host before touching the cluster";
    }

    static String ownProcessorTime() {
        return "on the host of the agent: see what takes the processors (top), and give the agent more processor time or fewer members;"
                + " nothing is known of the cluster meanwhile";
    }

    static String plannedWork(String end) {
        return "leave it to whoever works on it; what has not recovered by " + end + " is told then";
    }

    static String askWhoWorks(String whom) {
        return "ask whoever works on " + whom + " whether it is their doing, and look for what else is wrong meanwhile";
    }

    static String expiredTicket(MemberConfig member) {
        return Steps.restart(member)
                + ", which fetches a new quote; if it is refused again, check the host's attestation service";
    }

    public static String clock(MemberConfig member) {
        return "on " + Steps.host(member) + " and on its peers: chronyc tracking (or ntpdate -q)";
    }

    static String image(MemberConfig member) {
        return "compare the image of " + member.name() + " with the committee's release, and rebuild it";
    }

    static String group(MemberConfig member) {
        return "compare the settings of " + member.name()
                + " with its peers' (committee secret, universe, heartbeat, instance: a group's label is made of them), and"
                + " whether its address here leads to it";
    }

    static String refusal(MemberConfig member) {
        return Steps.readLog(member, "unauthorized|expired|quote|MR_TD");
    }

    static String aggregatorCrashes(MemberConfig aggregator) {
        return "lower the number of concurrent clients (split the publishers over several instances), or raise the"
                + " aggregator's stream buffer; first: "
                + Steps.readLog(aggregator, Steps.HOW_IT_ENDED);
    }

    static String standstill(MemberConfig member) {
        return Steps.lookAtState(member) + "; " + Steps.restart(member) + " if it does not wake";
    }

    static String starvation(MemberConfig member) {
        return "on " + Steps.host(member) + ": look for what takes the processor or memory from " + member.name()
                + " (top, vmstat 1, dmesg | tail)";
    }

    /** For a member that answers and does not join; {@code settings} are those that may differ, in brackets. */
    static String outsider(MemberConfig member, String settings) {
        return "compare the settings of " + member.name() + " with its peers'" + settings + ", then "
                + Steps.restart(member);
    }

    static String relay() {
        return "check that the members reach their relay (curl the relay's /ping from a member's host), then the universe's"
                + " bootstrap peers";
    }

    /** {@code leader} is the one of those that lead which is to give way. */
    static String rivals(String leader) {
        return LET_IT_MEND + "restart " + leader + " (SIGTERM)";
    }

    /** {@code stuck} is whether a committee that began apart has had its time to mend, and has not. */
    static String apart(boolean stuck) {
        return stuck
                ? "restart the whole committee one by one: it began apart and does not recover"
                : LET_IT_MEND + "restart the whole committee one by one if it does not work by then";
    }

    /** {@code sides} are the parts between which the network is cut. */
    static String partition(String sides) {
        return "check the network between the " + sides
                + " (ping, traceroute, firewall rules); do not restart members of the larger side";
    }

    static String link(String link) {
        return "check the network between the two ends of " + link
                + " (ping from each to the other, firewall rules, routes)";
    }

    /** {@code look} shows how many there are. */
    static String clients(String look) {
        return "start clients, or check that they reach the aggregator; " + look;
    }

    static String disk(MemberConfig member) {
        return "on " + Steps.host(member) + ": iostat -x 1 5; look for another writer on the same disk";
    }

    static String network(MemberConfig member) {
        return "between " + member.name() + " and its peers: mtr, ss -ti; look for loss and full queues";
    }
}
