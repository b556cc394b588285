package io.quorumwatch.lab.drill;

import io.quorumwatch.bus.Action;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries out the actions of steps. It repairs only what they lead to, and restarts only with approval. */
public final class Operator implements AutoCloseable {

    private static final Duration APPROVAL_PATIENCE = Duration.ofSeconds(40);
    private static final Duration ADVICE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration START_TIME = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final List<Defect> defects;
    private final Function<String, Observed.Advice> advice;
    private final Consumer<String> log;
    private boolean warnedOfLoss;

    public Operator(
            Cluster cluster, List<Defect> defects, Function<String, Observed.Advice> advice, Consumer<String> log) {
        this.cluster = cluster;
        this.defects = new ArrayList<>(defects);
        this.advice = advice;
        this.log = log;
    }

    public void perform(Action action) {
        log.accept(action.toString());
        warnedOfLoss |= action.losesWrites();
        List<Host> members = action.members().stream()
                .limit(action.count())
                .flatMap(name -> cluster.testbed().hosts().stream()
                        .filter(host -> host.name().equals(name)))
                .toList();
        switch (action.kind()) {
            case START -> members.forEach(member -> CommonFaults.startIfStopped(cluster, member));
            case STOP -> members.forEach(Host::kill);
            case RESTART -> members.forEach(this::restart);
            case INSPECT, REPAIR -> repair(action);
            case RUN -> {
                repair(action);
                cluster.run(action.command(), members);
            }
            case ESCALATE, WAIT, OTHER -> {}
        }
    }

    private void repair(Action action) {
        for (Defect defect : List.copyOf(defects)) {
            if (defect.isFoundBy(action)) {
                log.accept("repaired " + defect.aspects() + " " + defect.places());
                defects.remove(defect);
                defect.repair().close();
            }
        }
    }

    private void restart(Host member) {
        long deadline = Time.now() + APPROVAL_PATIENCE.toMillis();
        Observed.Advice answer = advice.apply(member.name());
        while (!answer.safe() && Time.now() < deadline) {
            Time.sleep(ADVICE_INTERVAL);
            answer = advice.apply(member.name());
        }
        log.accept(answer.toString());
        if (answer.safe()) {
            member.terminate();
            CommonFaults.startIfStopped(cluster, member);
            Time.sleep(START_TIME);
        }
    }

    public boolean hasRepairedAll() {
        return defects.isEmpty();
    }

    public boolean wasWarnedOfLoss() {
        return warnedOfLoss;
    }

    /** Ends the rest of the fault. */
    @Override
    public void close() {
        defects.forEach(defect -> defect.repair().close());
    }
}
