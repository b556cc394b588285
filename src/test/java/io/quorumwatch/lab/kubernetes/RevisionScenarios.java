package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.testbed.Commands.output;
import static io.quorumwatch.lab.testbed.Commands.run;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Rollouts of a revision that does not work, and their correction without the override. */
final class RevisionScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("rollouts-after-rollback", RevisionScenarios::rolloutsAfterRollback),
            new Scenario("rollback-after-outage", RevisionScenarios::rollbackAfterOutage),
            new Scenario("never-formed", RevisionScenarios::neverFormed),
            new Scenario("last-reader", RevisionScenarios::lastReader),
            new Scenario("rollout-while-hung", RevisionScenarios::rolloutWhileHung),
            Scenario.heavy("agent-upgrade", RevisionScenarios::agentUpgrade));

    private RevisionScenarios() {}

    /** Nothing prompts the controller, so the rollout must resume by itself or be reported. */
    private static String rolloutWhileHung(Site site) {
        site.begin(site.etcd(), "");
        Map<String, String> before = site.pods();
        String process = output("pgrep --full -- '^etcd --name=etcd-0 .*[.]%s[.]svc'", site.namespace())
                .strip();
        run("kill -STOP %s", process);
        try (Undo resume = () -> run("kill -CONT %s", process)) {
            site.awaitNotification("etcd-0");
            site.kubectl("rollout restart statefulset/etcd");
            site.refusedEvictions(Duration.ofSeconds(40), "etcd-2");
            require(site.kept(before) == 3, "the rollout was not held");
        }
        long began = Time.now();
        Site.await(
                "the rollout resumes or is reported", () -> site.kept(before) < 3 || site.notified("removal-stalled"));
        String outcome = site.kept(before) < 3 ? "resumed" : "was reported as stalled";
        long seconds = (Time.now() - began) / 1000;
        site.awaitRollout();
        return "the rollout was held, and " + outcome + " " + seconds + " s after the member continued";
    }

    /** The same pod is replaced five times. */
    private static String rolloutsAfterRollback(Site site) {
        Members good = site.etcd().alwaysReady();
        site.begin(good, "");
        Map<String, String> before = site.startBadRollout();
        try (Undo retries = site.retrying()) {
            site.refusedEvictions(Duration.ofSeconds(20), "etcd-0", "etcd-1");
        }
        require(site.kept(before) == 2, "the bad revision was not held at one pod");
        site.apply(good);
        site.awaitRollout();
        List<Long> seconds = List.of(site.restart(), site.restart(), site.restart());
        require(!site.notified("crash-loop"), "notified: " + site.observer.notifications);
        return "held at one pod and rolled back; three more rollouts took " + seconds + " s, without crash-loop; "
                + site.written();
    }

    /** The upgrade of a single agent releases the rollout, as the chart warns. */
    private static String rollbackAfterOutage(Site site) {
        Members good = site.etcd().alwaysReady();
        String releasing = "--set guard.failurePolicy=Ignore";
        site.begin(good, releasing);
        Map<String, String> before = site.startBadRollout();
        run("kubectl scale -n %s statefulset/quorumwatch --replicas 0", site.agents);
        site.awaitRollout();
        require(site.kept(before) == 0, "the rollout was not released");
        run("kubectl scale -n %s statefulset/quorumwatch --replicas 1", site.agents);
        site.install(releasing);
        site.apply(good);
        return corrected(site, "the rollback");
    }

    /**
     * Two pods are forced onto the bad revision, and the third still answers reads. No rollback follows: the guard takes a ready majority
     * that it cannot see for working, and so would need the override.
     */
    private static String lastReader(Site site) {
        site.begin(site.etcd().alwaysReady(), "");
        Map<String, String> before = site.startBadRollout();
        site.kubectl("annotate pod etcd-1 quorumwatch.io/allow-deletion=true");
        site.kubectl(
                "patch statefulset etcd --type=merge --patch='{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":1}}}}'");
        try (Undo retries = site.retrying()) {
            Site.await("the second pod is replaced", () -> site.kept(before) == 1);
        }
        int evictions = site.refusedEvictions(Duration.ofSeconds(100), "etcd-0");
        String refusal = site.evict("etcd-0").toString();
        require(refusal.matches("(?s).*\\((last-reader|survivor)\\).*"), refusal);
        site.discard();
        return evictions + " evictions of the last member that answers reads were refused";
    }

    private static String neverFormed(Site site) {
        Members good = site.etcd().alwaysReady();
        site.create(good.neverJoining());
        site.awaitRollout();
        site.install("");
        site.apply(good);
        return corrected(site, "the corrected manifest");
    }

    private static String corrected(Site site, String correction) {
        long began = Time.now();
        long outage;
        try (Undo retries = site.retrying()) {
            outage = site.awaitWrite();
        }
        site.observer.reset();
        site.awaitRollout();
        return correction + " restored writes after " + outage + " s and finished after " + (Time.now() - began) / 1000
                + " s; then " + site.written();
    }

    private static String agentUpgrade(Site site) {
        site.begin(site.etcd().alwaysReady(), Site.FLEET);
        site.discard();
        Map<String, String> before = site.startBadRollout();
        Map<String, String> agents = site.node.livePods(site.agents);
        int evictions;
        try (Undo retries = site.retrying()) {
            site.upgrade(Site.FLEET + " --set podAnnotations.upgraded=now");
            evictions = site.refusedEvictions(
                    () -> site.node.livePods(site.agents).values().stream().noneMatch(agents::containsValue)
                            && site.node.isRolledOut(site.agents, "quorumwatch"),
                    "etcd-0",
                    "etcd-1");
        }
        require(site.kept(before) == 2, "the rollout was released");
        site.apply(site.etcd().alwaysReady());
        site.awaitRollout();
        site.awaitWrite();
        return "while three agents were replaced, the rollout and " + evictions
                + " evictions were refused; the rollback finished; " + site.written();
    }
}
