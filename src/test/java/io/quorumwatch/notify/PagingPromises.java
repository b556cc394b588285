package io.quorumwatch.notify;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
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
import java.util.stream.Collectors;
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
        for (ModelReceiver receiver : world.receivers) {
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
                    hasUncoveredFailureSince(known),
                    cluster,
                    receiver + " paged about the agent while every failure was covered");
            return;
        }
        boolean present = faults(cluster).anyMatch(each -> each.until().isAfter(known));
        boolean repeated = (!receiver.isPager() || isOutage(message))
                && faults(cluster)
                        .filter(each -> each.kind() != FaultKind.LESSER_PAGE)
                        .skip(1)
                        .anyMatch(each -> each.kind() == FaultKind.OUTAGE);
        check(present || repeated, cluster, receiver + " paged for a fault that had ended");
    }

    /** Among the receivers of the recipes, only a working Alertmanager covers another: a replica, chat or mail. */
    private boolean hasUncoveredFailureSince(Instant time) {
        Map<Boolean, List<ModelReceiver>> failed = world.receivers.stream()
                .collect(Collectors.partitioningBy(each -> world.dead.contains(each)
                        || receivers.agents.stream().anyMatch(agent -> agent.link.hasFailedSince(each, time))));
        boolean alertmanagerWorks = failed.get(false).stream().anyMatch(each -> each.kind == Kind.ALERTMANAGER);
        return failed.get(true).stream().anyMatch(each -> each.kind == Kind.PAGERDUTY || !alertmanagerWorks);
    }

    /**
     * A receiver's lasting failure stops the heartbeat, or reaches a receiver that takes warnings, or pages once a page is missed. Call it
     * when the dead receiver has missed a message. The report must name it. Only an agent that has none of these means may stay silent.
     */
    void checkFailureReported(boolean pageMissed) {
        boolean hasHeartbeat = receivers.settings().heartbeat() != null;
        Instant silentSince = world.now().minus(PagingWorld.HEARTBEAT_INTERVAL.multipliedBy(3));
        boolean stopped =
                hasHeartbeat && receivers.agents.stream().anyMatch(each -> each.heartbeatAt.isBefore(silentSince));
        List<ModelReceiver> listening = world.working().stream()
                .filter(each -> pageMissed || each.takesWarnings())
                .toList();
        List<String> reports = listening.stream()
                .flatMap(each -> each.messages.stream())
                .filter(each -> each.cluster().equals(ClusterConfig.AGENT) && each.severity() != null)
                .map(each -> each.json().encode())
                .toList();
        boolean notified = world.dead.stream()
                .map(each -> Receiver.server(each.config().url()))
                .allMatch(name -> reports.stream().anyMatch(report -> report.contains(name)));
        check(
                world.dead.isEmpty() || stopped || notified || (!hasHeartbeat && listening.isEmpty()),
                ClusterConfig.AGENT,
                "nobody learned that " + world.dead + " is dead");
    }

    /**
     * The outage is open at every working receiver, and has woken the person through each working pager. Every wake-up for the cluster
     * counts towards the limit, under any key.
     */
    void checkLastingOutage(String cluster, Instant since, int maxWakeUps) {
        for (ModelReceiver receiver : world.working()) {
            boolean chat = !receiver.isPager();
            check(
                    pages(receiver, cluster).anyMatch(each -> chat || isOutage(each)),
                    cluster,
                    "the outage is not open at " + receiver);
            if (wakesThePerson(receiver)) {
                List<Page> wakeUps = wakeUps(receiver, cluster, since);
                check(wakeUps.stream().anyMatch(Page::outage), cluster, receiver + " woke nobody");
                check(wakeUps.size() <= maxWakeUps, cluster, receiver + " woke " + wakeUps.size() + " times");
            }
        }
    }

    /** A lesser page is open at every working receiver, and has woken the person through each working pager. */
    void checkLastingLesserPage(String cluster, Instant since) {
        for (ModelReceiver receiver : world.working()) {
            check(pages(receiver, cluster).findAny().isPresent(), cluster, "the page is not open at " + receiver);
            if (wakesThePerson(receiver)) {
                int wakeUps = wakeUps(receiver, cluster, since).size();
                check(
                        wakeUps >= 1 && wakeUps <= keysOfOnePage(),
                        cluster,
                        "the page woke " + wakeUps + " times through " + receiver);
            }
        }
    }

    /** Independent agents can date a fault to different minutes. */
    private int keysOfOnePage() {
        return world.layout.independent() ? world.layout.agents() : 1;
    }

    /** The person has acknowledged the first page. */
    void checkSecondReason(String cluster, Instant since) {
        ModelReceiver pagerDuty = receivers.pagerDuty;
        if (world.working().contains(pagerDuty)) {
            int wakeUps = wakeUps(pagerDuty, cluster, since).size();
            check(wakeUps >= 1 && wakeUps <= keysOfOnePage(), cluster, "the second reason woke " + wakeUps + " times");
            check(pages(pagerDuty, cluster).count() > 1, cluster, "the first page was closed");
        }
    }

    /** The person has acknowledged the outage's page and every earlier one, and may have silenced them too. */
    void checkNewRisk(String cluster, Instant since) {
        for (ModelReceiver pager : world.working()) {
            if (wakesThePerson(pager)) {
                long wakeUps = wakeUps(pager, cluster, since).size();
                check(
                        wakeUps >= 1 && wakeUps <= keysOfOnePage(),
                        cluster,
                        "the risk to data woke " + wakeUps + " times through " + pager);
                check(pages(pager, cluster).anyMatch(PagingPromises::isOutage), cluster, "the outage was closed");
            }
        }
    }

    /** Each working pager has woken the person for the cluster's outage, and has that page open. */
    void checkWoken(String cluster, Instant since) {
        for (ModelReceiver pager : world.working()) {
            if (wakesThePerson(pager)) {
                check(wakeUps(pager, cluster, since).stream().anyMatch(Page::outage), cluster, pager + " woke nobody");
                check(
                        pages(pager, cluster)
                                .anyMatch(each -> isOutage(each) && !each.key().contains("caused_by")),
                        cluster,
                        "the outage is not open at " + pager);
            }
        }
    }

    /** The page of its store has stood for the cluster's outage at every pager, and in chat and mail. Alertmanager still knows of it. */
    void checkFolded(String cluster, Instant since) {
        for (ModelReceiver receiver : world.working()) {
            if (wakesThePerson(receiver)) {
                check(wakeUps(receiver, cluster, since).isEmpty(), cluster, receiver + " woke beside the store's page");
            }
            boolean reported = receiver.messages.stream()
                    .anyMatch(
                            each -> each.cluster().equals(cluster) && each.at().isAfter(since));
            boolean expected = receiver.kind == Kind.ALERTMANAGER;
            check(
                    reported == expected,
                    cluster,
                    receiver + (expected ? " never heard of the outage" : " got the folded outage"));
        }
    }

    /** No agent holds any of the cluster's messages for a fold, so they leave when they would without one. */
    void checkNotFolded(String cluster) {
        for (SimulatedAgent agent : receivers.live()) {
            check(!agent.dispatcher().folds().containsKey(cluster), cluster, agent.name + " still folds it");
        }
    }

    /** Alertmanager has woken the person for the cluster, because the page about its cause was silenced from the start. */
    void checkWokenDespiteSilence(String cluster, Instant since) {
        ModelReceiver alertmanager = receivers.alertmanager;
        check(
                !world.working().contains(alertmanager)
                        || !wakeUps(alertmanager, cluster, since).isEmpty(),
                cluster,
                "a silenced page stood for it");
    }

    /** Each working pager has woken the person for the cluster's former primary, or for another with a page that is open and names it. */
    void checkAskedToFence(String cluster, Instant since) {
        for (ModelReceiver pager : world.working()) {
            boolean asked = !wakesThePerson(pager)
                    || world.clusters.stream()
                            .filter(each -> !wakeUps(pager, each, since).isEmpty())
                            .flatMap(each -> pages(pager, each))
                            .filter(page -> !page.key().contains("caused_by"))
                            .anyMatch(page -> page.cluster().equals(cluster)
                                    || page.json().encode().matches("(?s).*m2 of " + cluster + "[,.].*"));
            check(asked, cluster, pager + " has no page that names its former primary");
        }
    }

    /** Another cluster's message has stood for this one's, which has woken nobody and is not in chat or mail. */
    void checkFoldedIntoHost(String cluster, Instant since) {
        for (ModelReceiver receiver : world.working()) {
            boolean sent = receiver.isPager()
                    ? wakesThePerson(receiver)
                            && !wakeUps(receiver, cluster, since).isEmpty()
                    : receiver.messages.stream()
                            .anyMatch(each ->
                                    each.cluster().equals(cluster) && each.at().isAfter(since));
            check(!sent, cluster, receiver + " got it beside the page about its host");
        }
    }

    /** The person is woken at most this often through the pager. */
    void checkWakeUps(ModelReceiver pager, String cluster, Instant since, int max) {
        int wakeUps = wakeUps(pager, cluster, since).size();
        check(wakeUps <= max, cluster, pager + " woke " + wakeUps + " times after the repair");
    }

    /** Chat and mail have heard of the outage, at least through its resolution. */
    void checkReportedInChat(String cluster, Instant since) {
        for (ModelReceiver receiver : world.working()) {
            boolean reported = receiver.messages.stream()
                    .anyMatch(
                            each -> each.cluster().equals(cluster) && each.at().isAfter(since));
            check(reported || receiver.isPager(), cluster, receiver + " never heard of the outage");
        }
    }

    /** Only an alert from before the state was lost may stay open. */
    void checkResolved(String cluster) {
        Instant forgottenUntil = world.stateLostAt.plusSeconds(IN_FLIGHT_SECONDS);
        for (ModelReceiver pager :
                world.receivers.stream().filter(ModelReceiver::isPager).toList()) {
            check(
                    pages(pager, cluster).allMatch(each -> each.at().isBefore(forgottenUntil)),
                    cluster,
                    "an alert stays open at " + pager);
        }
    }

    private Stream<Fault> faults(String cluster) {
        return world.faults.stream().filter(each -> each.cluster().equals(cluster));
    }

    /** A second replica of Alertmanager leaves notifying to the first. */
    private boolean wakesThePerson(ModelReceiver receiver) {
        return receiver.equals(receivers.pagerDuty) || receiver.equals(receivers.alertmanager);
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
