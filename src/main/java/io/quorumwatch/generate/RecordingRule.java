package io.quorumwatch.generate;

import java.util.Map;

/**
 * The recording rules that reduce the series of all agents to one per cluster and firing condition, in evaluation order. Agents are
 * replicas if their target labels differ only in {@code instance} and {@code pod}.
 */
enum RecordingRule {

    /** The share of members that a fleet agent reached without a failure. The window outlasts the default recovery periods. */
    REACHED("quorumwatch:members_reached:ratio2m", """
            avg without (member) (min_over_time(quorumwatch_member_up[2m])) and quorumwatch_fleet_cluster_ready"""),

    /** Prometheus also compares the agents itself, because an agent that has lost its fleet as well gets no second opinion. */
    CUT_OFF("quorumwatch:agent_cut_off:current", """
            quorumwatch_fleet_cut_off == 1
            or
            quorumwatch:members_reached:ratio2m < 1
              and ignoring (instance, pod) (quorumwatch:members_reached:ratio2m == 1 and quorumwatch_fleet_cluster_ready == 1)
            or
            quorumwatch:members_reached:ratio2m == 0
              and ignoring (instance, pod) (quorumwatch:members_reached:ratio2m > 0.5 and quorumwatch_fleet_cluster_ready == 1)"""),

    /** An agent that is taking over exports 0 while its pending periods run, which must not resolve an alert. */
    TRUSTED("quorumwatch:condition_firing:trusted", """
            quorumwatch_condition_firing
              unless ignoring (condition, severity) quorumwatch:agent_cut_off:current
              unless (quorumwatch_condition_firing == 0 and ignoring (condition, severity) quorumwatch_fleet_cluster_ready == 0)"""),

    /**
     * Retains an agent's last value for three minutes, or until it or a ready replica has a new one. The rule reads its own previous
     * result, because {@code last_over_time} alone would bring back values that have already been superseded.
     */
    RETAINED("quorumwatch:condition_firing:last3m", """
            quorumwatch:condition_firing:trusted
            or ignoring (severity)
            (
              last_over_time(quorumwatch:condition_firing:trusted[3m])
                and quorumwatch:condition_firing:last3m
                unless ignoring (instance, pod, severity)
                  (quorumwatch:condition_firing:trusted and ignoring (condition, severity) quorumwatch_fleet_cluster_ready == 1)
            )"""),

    /** The highest severity that any agent reports, outside maintenance. */
    ALERTING("quorumwatch:condition_firing:alerting", """
            max without (instance, pod) (
              quorumwatch:condition_firing:last3m{severity="critical"} == 1
              or ignoring (instance, pod, severity) quorumwatch:condition_firing:last3m{severity="page"} == 1
              or ignoring (instance, pod, severity) quorumwatch:condition_firing:last3m{severity="warning"} == 1
              or ignoring (instance, pod, severity) quorumwatch:condition_firing:last3m == 1
            )
            unless ignoring (instance, pod, severity)
              (quorumwatch_condition_planned or ignoring (instance, pod) last_over_time(quorumwatch_condition_planned[3m])) == 1"""),

    /** The members or connections that an alert is about. The last ones stay while the alert outlives its agent. */
    SUBJECTS("quorumwatch:condition_subject:alerting", """
            max without (instance, pod) (quorumwatch_condition_subject unless ignoring (condition, subject) quorumwatch:agent_cut_off:current)
            or ignoring (subject)
              (quorumwatch:condition_subject:alerting and ignoring (subject, severity) quorumwatch:condition_firing:alerting)"""),

    /**
     * When each agent last exported each cluster. The entry stays for a day while the agent is away and no other has the cluster, so a
     * cluster that a running agent has removed leaves none. A pod returns with its other labels, but its address, node and revision can differ.
     */
    LAST_WATCHED("quorumwatch:cluster_last_watched:timestamp", """
            max without (component, status) (timestamp(quorumwatch_component_status{watched!="agent"}))
            or
            (
              quorumwatch:cluster_last_watched:timestamp > time() - 86400
                unless on (watched) quorumwatch_component_status
                unless on (job, instance) quorumwatch_info
                unless ignoring (instance, node, controller_revision_hash, watched, version, agent) quorumwatch_info{pod!=""}
            )""");

    private final String metric;
    private final String expression;

    RecordingRule(String metric, String expression) {
        this.metric = metric;
        this.expression = expression;
    }

    String metric() {
        return metric;
    }

    String expression() {
        return expression;
    }

    Map<String, Object> rule() {
        return new Fields().and("record", metric).and("expr", expression);
    }
}
