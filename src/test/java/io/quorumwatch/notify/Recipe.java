package io.quorumwatch.notify;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.util.List;
import java.util.stream.Stream;

/** The sets of receivers that the manual shows. */
enum Recipe {
    /** The receivers of {@code alerts.md} and {@code prometheus.md} together. */
    BOTH_PAGERS_AND_SLACK,
    /** The first example of {@code alerts.md}, and that of routing. */
    PAGERDUTY_AND_SLACK,
    /** {@code prometheus.md} and {@code kube-prometheus-stack.md}. */
    ALERTMANAGER,
    /** The two independent agents of {@code redundancy.md}. */
    ALERTMANAGER_REPLICAS,
    /** The fleet of {@code redundancy.md}. */
    SLACK,
    /** Chat and mail, as in {@code alerts.md}. */
    SLACK_AND_MAIL,
    /** Its other chats. */
    TEAMS_AND_NTFY;

    /** Returns the models of its receivers, and adds those that the simulation lacks. */
    List<ModelReceiver> receiversIn(Simulation world) {
        return switch (this) {
            case BOTH_PAGERS_AND_SLACK -> List.of(world.pagerDuty, world.alertmanager, world.slack);
            case PAGERDUTY_AND_SLACK -> List.of(world.pagerDuty, world.slack);
            case ALERTMANAGER -> List.of(world.alertmanager);
            case ALERTMANAGER_REPLICAS ->
                List.of(
                        world.alertmanager,
                        world.addReceiver(ReceiverConfig.of(Kind.ALERTMANAGER, "http://replica.test/", null)));
            case SLACK -> List.of(world.slack);
            case SLACK_AND_MAIL ->
                Stream.concat(Stream.of(world.slack), add(world, "email: {smtp: 'mail.test:25', from: a@h, to: [b@h]}"))
                        .toList();
            case TEAMS_AND_NTFY -> add(world, """
                    webhooks: [{url: 'https://teams.test/', template: teams},
                      {url: 'https://ntfy.test/', template: ntfy, variables: {topic: clusters}, min-severity: page}]
                    """).toList();
        };
    }

    private static Stream<ModelReceiver> add(Simulation world, String notify) {
        try {
            return ExampleAlerts.receivers(notify).keySet().stream().map(each -> world.addReceiver(each.config()));
        } catch (InvalidConfigException e) {
            throw new AssertionError(e);
        }
    }
}
