package io.quorumwatch.notify;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.OnCallPerson.Page;
import io.quorumwatch.notify.PagingWorld.Fault;
import io.quorumwatch.notify.PagingWorld.FaultKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the person on call is promised in a {@link PagingWorld}. Every exception follows from what happened in that world. */
final class PagingPromises {

    /** A scrape, the fleet's exchange, the clocks' difference and the time after which a delivery is late. */
    private static final int NOTICE_SECONDS = 6;

    /** A request of an agent that has died arrives within this time. */
    private static final int IN_FLIGHT_SECONDS = 10;

    private final PagingWorld world;
    private final Simulation receivers;
    private final Map<ModelReceiver, Set<String>> openPages = new HashMap<>();

    PagingPromises(PagingWorld world) {
        this.world = world;
        receivers = world.simulation;
        for (ModelReceiver receiver : receivers.receivers) {
            openPages.put(receiver, new HashSet<>());
            receiver.observer = receiver.observer.andThen(message -> checkOpening(receiver, message));
        }
    }

    /** No alert begins to page for a fault that had ended before its request was sent, unless it is a real outage that follows another outage alert. */
    private void checkOpening(ModelReceiver receiver, Message message) {
        if (message.severity() == null || !message.severity().pages()) {
            openPages.get(receiver).remove(message.key());
            return;
        }
        if (!openPages.get(receiver).add(message.key())) {
            return;
        }
        Instant known = receiver.sentAt.minusSeconds(NOTICE_SECONDS);
        String cluster = message.cluster();
        if (cluster.equals(ClusterConfig.AGENT)) {
            check(
                    hasPagerFailedSince(known),
                    cluster,
                    receiver.kind + " paged about the agent while both pagers worked");
            return;
        }
        boolean present = faults(cluster).anyMatch(each -> each.until().isAfter(known));
        boolean repeated = (receiver.equals(receivers.slack) || isOutage(message))
                && faults(cluster)
                        .filter(each -> each.kind() != FaultKind.LESSER_PAGE)
                        .skip(1)
                        .anyMatch(each -> each.kind() == FaultKind.OUTAGE);
        check(present || repeated, cluster, receiver.kind + " paged for a fault that had ended");
    }

    /** Nothing covers PagerDuty or the last Alertmanager, so only their failure is a page. */
    private boolean hasPagerFailedSince(Instant time) {
        return Stream.of(receivers.pagerDuty, receivers.alertmanager)
                .anyMatch(pager -> world.dead.contains(pager)
                        || receivers.agents.stream().anyMatch(agent -> agent.link.hasFailedSince(pager, time)));
    }

    /**
     * The outage is open at every working receiver, and has woken the person through each working pager. Every wake-up for the cluster
     * counts towards the limit, under any key.
     */
    void checkLastingOutage(String cluster, Instant since, int maxWakeUps) {
        // An older agent reuses keys and labels, so a receiver's memory of an earlier alert can cover the outage.
        boolean mayBeCovered = world.layout.releasedPeer() && faults(cluster).count() > 1;
        for (ModelReceiver receiver : world.working()) {
            boolean chat = receiver.equals(receivers.slack);
            check(
                    pages(receiver, cluster).anyMatch(each -> chat || isOutage(each)),
                    cluster,
                    "the outage is not open at " + receiver.kind);
            if (!chat) {
                List<Page> wakeUps = wakeUps(receiver, cluster, since);
                check(mayBeCovered || wakeUps.stream().anyMatch(Page::outage), cluster, receiver.kind + " woke nobody");
                check(wakeUps.size() <= maxWakeUps, cluster, receiver.kind + " woke " + wakeUps.size() + " times");
            }
        }
    }

    /** A lesser page keeps its key, so it wakes the person unless PagerDuty still has the previous one open. */
    void checkLastingLesserPage(String cluster, Instant since) {

        for (ModelReceiver receiver : world.working()) {
            check(pages(receiver, cluster).findAny().isPresent(), cluster, "the page is not open at " + receiver.kind);
        }

        boolean wasOpen = receivers.pagerDuty.messages.stream()
                .filter(each -> each.cluster().equals(cluster)
                        && !isOutage(each)
                        && each.at().isBefore(since))
                .reduce((earlier, later) -> later)
                .filter(each -> each.severity() != null)
                .isPresent();
        if (!world.dead.contains(receivers.pagerDuty) && !wasOpen) {
            check(!wakeUps(receivers.pagerDuty, cluster, since).isEmpty(), cluster, "the page woke nobody");
        }
    }

    /** Chat has heard of the outage, at least through its resolution. */
    void checkReportedInChat(String cluster, Instant since) {
        boolean reported = receivers.slack.messages.stream()
                .anyMatch(each -> each.cluster().equals(cluster) && each.at().isAfter(since));
        check(reported || world.dead.contains(receivers.slack), cluster, "chat never heard of the outage");
    }

    /** Only an alert from before the state was lost may stay open. */
    void checkResolved(String cluster) {
        Instant forgottenUntil = world.stateLostAt.plusSeconds(IN_FLIGHT_SECONDS);
        for (ModelReceiver pager : List.of(receivers.pagerDuty, receivers.alertmanager)) {
            check(
                    pages(pager, cluster).allMatch(each -> each.at().isBefore(forgottenUntil)),
                    cluster,
                    "an alert stays open at " + pager.kind);
        }
    }

    private Stream<Fault> faults(String cluster) {
        return world.faults.stream().filter(each -> each.cluster().equals(cluster));
    }

    private List<Page> wakeUps(ModelReceiver pager, String cluster, Instant since) {
        List<Page> all = pager.equals(receivers.pagerDuty) ? world.person.byPagerDuty : world.person.byAlertmanager;
        return all.stream()
                .filter(page -> page.cluster().equals(cluster) && page.at().isAfter(since))
                .toList();
    }

    private static boolean isOutage(Message alert) {
        return alert.key().contains("/outage") || alert.key().contains("\"outage\":");
    }

    private static Stream<Message> pages(ModelReceiver receiver, String cluster) {
        return receiver.open().stream()
                .filter(each ->
                        each.cluster().equals(cluster) && each.severity().pages());
    }

    private void check(boolean kept, String cluster, String broken) {
        if (!kept) {
            throw new AssertionError(broken + " (" + cluster + ")\n" + world.history(cluster));
        }
    }
}
