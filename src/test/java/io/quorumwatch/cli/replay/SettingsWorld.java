package io.quorumwatch.cli.replay;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.Profiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What happens to a model etcd at which second. The same events can be watched with any settings. */
final class SettingsWorld {

    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final Profiles PROFILES = Profiles.load();
    private static final ClusterConfig CLUSTER = ModelEvaluation.plan(1).cluster();

    /**
     * One change.
     *
     * @param closes whether it closes the agent's connection to a member
     */
    private record Event(int second, String name, boolean closes, Consumer<EtcdModel> change) {}

    private final List<Event> events = new ArrayList<>();
    private final boolean scrapesOnClose;

    /** Behind a proxy, or after an idle timeout, a member's death closes no connection, and so causes no extra scrape. */
    SettingsWorld(boolean scrapesOnClose) {
        this.scrapesOnClose = scrapesOnClose;
    }

    void stop(int second, int member) {
        events.add(new Event(second, "stop m" + member, true, etcd -> etcd.stop(member)));
    }

    void partition(int second) {
        events.add(new Event(second, "partition", false, EtcdModel::partition));
    }

    void vanish(int second, int member) {
        events.add(new Event(second, "m" + member + " loses power", false, etcd -> {
            etcd.stop(member);
            etcd.losePower();
        }));
    }

    void depose(int second) {
        events.add(new Event(second, "election", false, EtcdModel::depose));
    }

    void hide(int second) {
        events.add(new Event(second, "hide", false, etcd -> etcd.hide(true)));
    }

    void repair(int second) {
        events.add(new Event(second, "repair", false, etcd -> {
            etcd.hide(false);
            etcd.repair();
        }));
    }

    SettingsOutcome watch(Settings settings, int until) {
        return watch(settings, 0, until, outcome -> false);
    }

    /** Runs an agent from one second to another, or until it is done. */
    SettingsOutcome watch(Settings settings, int from, int until, Predicate<SettingsOutcome> done) {
        ClusterConfig config = settings.applyTo(CLUSTER);
        WatchPlan plan = PROFILES.profile(config).plan(config);
        Instant first = START.plusSeconds(from);
        SettingsOutcome[] observer = new SettingsOutcome[1];
        ModelEvaluation evaluation = new ModelEvaluation(
                plan, ClusterMemory.of(plan, first, null, List.of()), null, each -> observer[0].accept(each), first);
        SettingsOutcome outcome = new SettingsOutcome(evaluation.agent(), plan, START);
        observer[0] = outcome;
        EtcdModel etcd = new EtcdModel();
        etcd.countLeaderChanges();
        for (int second = 0; second <= until && !done.test(outcome); second++) {
            Instant now = START.plusSeconds(second);
            boolean closed = apply(second, etcd, outcome);
            etcd.tick();
            boolean scheduled = second == from || isScheduled(settings, second);
            boolean scrapes = second >= from && (scheduled || (closed && scrapesOnClose));
            if (scrapes || second == until) {
                evaluation.agent().advanceTo(now.plusMillis(1));
                outcome.advanceTo(now);
            }
            if (scrapes) {
                for (int member = 0; member < EtcdModel.MEMBERS; member++) {
                    evaluation.scrape(etcd, member, now.plusMillis(member + 1), !scheduled);
                }
                outcome.check(now.plusMillis(EtcdModel.MEMBERS));
            }
        }
        return outcome;
    }

    private static boolean isScheduled(Settings settings, int second) {
        return Duration.ofSeconds(second).minus(settings.phase()).toSeconds()
                        % settings.interval().toSeconds()
                == 0;
    }

    private boolean apply(int second, EtcdModel etcd, SettingsOutcome outcome) {
        boolean closed = false;
        for (Event event : events) {
            if (event.second() == second) {
                event.change().accept(etcd);
                outcome.note(START.plusSeconds(second), "== " + event.name());
                closed |= event.closes();
            }
        }
        return closed;
    }

    @Override
    public String toString() {
        return scrapesOnClose ? "with extra scrapes" : "without extra scrapes";
    }
}
