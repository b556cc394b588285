package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.roll.Machine.Job;
import io.quorumwatch.cli.roll.RollAgent.Advice;
import io.quorumwatch.cli.roll.RollAgent.Member;
import io.quorumwatch.cli.roll.RollAgent.Scrape;
import io.quorumwatch.cli.roll.RollAgent.Target;
import io.quorumwatch.cli.roll.RollPlan.Claim;
import io.quorumwatch.cli.roll.Waiter.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a roll: for each target the approval, the handovers, the reservation, the command, the return and the release. */
public final class Roll {

    /** The exit code of ssh when the connection breaks, as it can in a good reboot. */
    private static final int CONNECTION_LOST = 255;

    private static final Duration BOOT_ID_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ADVICE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration BOOT_ID_INTERVAL = Duration.ofSeconds(5);
    private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(2);

    private static final String NO_BOOT_ID = "--boot-id fails or prints nothing";

    /** The first scrape is from before the command's end, and the second may have been under way. */
    private static final int SCRAPES_UNTIL_FRESH = 3;

    /**
     * Why and where a roll has stopped.
     *
     * @param unknown the target whose command was started but not seen to succeed; null if there is none
     * @param remaining the targets that are not done, including that one
     * @param claim the reservation that may be left; null if there is none
     */
    public record Stopped(
            String reason,
            @Nullable String unknown,
            List<String> remaining,
            @Nullable Claim claim) {}

    private final RollPlan plan;
    private final RollAgent agent;
    private final Machine machine;
    private final Consumer<String> output;
    private final Waiter waiter;
    private final Lease lease;

    /** The agent lets one holder reserve the same target twice, so no two runs share one. */
    private final String holder = "roll-" + UUID.randomUUID().toString().substring(24);

    private final List<String> remaining;
    private final Map<String, Target> targets = new HashMap<>();
    private String label = "";
    private @Nullable String unknown;

    /** The target that must be next: one that has handed over, or one that a stopped run's command may still restart. */
    private @Nullable String begun;

    private @Nullable String bootBefore;

    public Roll(RollPlan plan, RollAgent agent, Machine machine, Consumer<String> output) {
        this.plan = plan;
        this.agent = agent;
        this.machine = machine;
        this.output = output;
        remaining = new ArrayList<>(plan.targets());
        lease = new Lease(plan, agent, machine, this::report);
        waiter = new Waiter(machine, this::report, lease::renewIfDue);
    }

    /**
     * Returns empty once every target is done.
     *
     * @throws CommandFailure if the roll is refused before it has done anything
     */
    public Optional<Stopped> run() {
        Claim resumed = plan.resumed();
        unknown = resumed != null && remaining.contains(resumed.target()) ? resumed.target() : null;
        begun = unknown;
        try {
            if (resumed == null) {
                prepare();
            } else {
                // The agent may run on the host that is still booting.
                retry("the agent", this::prepare);
            }
            while (!remaining.isEmpty()) {
                takeTurn();
            }
            return Optional.empty();
        } catch (Stop stop) {
            if (unknown == null) {
                releaseIfPossible();
            }
            Claim left = lease.claim() == null && unknown != null ? new Claim(unknown, holder) : lease.claim();
            return Optional.of(new Stopped(String.valueOf(stop.getMessage()), unknown, List.copyOf(remaining), left));
        }
    }

    private void prepare() {
        List<Target> ordered = new Preflight(plan, agent, machine).check();
        ordered.forEach(target -> targets.put(target.name(), target));
        // This ends nothing, but finds a wrong token before a handover has run.
        agent.release(ordered.get(0).name(), holder);
    }

    private void takeTurn() {
        label = "";
        Target target = approveNext();
        runCommand(target);
        awaitBoot(target);
        awaitServing(target);
        unknown = null;
        begun = null;
        remaining.remove(target.name());
        retry("the release", lease::release);
        report("done");
    }

    private Target approveNext() {
        List<Target> approved = new ArrayList<>();
        waiter.await("the approval", plan.timeout(), ADVICE_INTERVAL, () -> {
            // Leaders move, so the choice is made again at each attempt.
            Target next = next();
            label = "[" + (plan.targets().size() - remaining.size() + 1) + "/"
                    + plan.targets().size() + "] " + next.name() + ": ";
            approved.add(0, next);
            return tryToReserve(next);
        });
        return approved.get(0);
    }

    private Target next() {
        List<Target> open = remaining.stream()
                .filter(name -> begun == null || name.equals(begun))
                .map(name -> Objects.requireNonNull(targets.get(name)))
                .toList();
        return survey().order(open).get(0);
    }

    /** Returns the obstacle, or empty once the target is reserved and leads nothing that has a handover. */
    private Optional<String> tryToReserve(Target target) {
        Claim earlier = lease.claim();
        if (earlier != null && !earlier.target().equals(target.name())) {
            lease.release();
        }
        if (!survey().isWatched(target)) {
            return Optional.of("the agent does not watch all its members");
        }
        Advice advice = agent.check(target.name());
        if (!advice.safe()) {
            return Optional.of(advice.text());
        }
        Optional<Member> leader = leaderToMove(target);
        if (leader.isPresent()) {
            handOver(target, leader.get());
            return Optional.of("the members settle after the handover");
        }
        if (!readBootId(target)) {
            return Optional.of(NO_BOOT_ID);
        }
        // Until here, a stopped run's reservation has kept the others away and the target silenced.
        lease.release();
        advice = lease.reserve(new Claim(target.name(), holder));
        if (!advice.safe()) {
            return Optional.of(advice.text());
        }
        leader = leaderToMove(target);
        if (leader.isPresent()) {
            lease.release();
            return Optional.of(leader.get() + " has become the leader");
        }
        report(advice.text());
        return Optional.empty();
    }

    private Optional<Member> leaderToMove(Target target) {
        Survey survey = survey();
        survey.requireHandovers(target, plan.handovers().keySet());
        return survey.leaders(target).stream()
                .filter(leader -> plan.handovers().containsKey(leader.cluster()))
                .findFirst();
    }

    /** The exit code proves nothing, because {@code patronictl} can exit with 0 after a failure. */
    private void handOver(Target target, Member leader) {
        begun = target.name();
        report("handing over " + leader.cluster());
        CommandTemplate handover = Objects.requireNonNull(plan.handovers().get(leader.cluster()));
        Job job = waiter.start(handover.fill(target.host(), leader.name()), false);
        requireSuccess("the handover of " + leader.cluster(), job, Set.of(0));
        Duration limit = Collections.min(List.of(HANDOVER_TIMEOUT, plan.timeout()));
        waiter.await("another leader of " + leader.cluster(), limit, () -> {
            List<String> leaders = agent.cluster(leader.cluster()).leaders();
            if (leaders.contains(leader.name())) {
                return Optional.of(leader.name() + " still leads");
            }
            return leaders.isEmpty() ? Optional.of("no member leads") : Optional.empty();
        });
    }

    private void runCommand(Target target) {
        report("running the command");
        Job job = waiter.start(plan.command().fill(target.host(), target.name()), false);
        unknown = target.name();
        requireSuccess("the command", job, plan.bootId() == null ? Set.of(0) : Set.of(0, CONNECTION_LOST));
    }

    private void requireSuccess(String what, Job job, Set<Integer> accepted) {
        int code = waiter.finish(job, plan.timeout()).orElseThrow(() -> new Stop(what + " timed out"));
        if (!accepted.contains(code)) {
            throw new Stop(what + " exited with " + code);
        }
    }

    /** Reads it twice, because an output that always changes would pass for a reboot. */
    private boolean readBootId(Target target) {
        if (plan.bootId() == null) {
            return true;
        }
        bootBefore = bootId(target).orElse(null);
        Optional<String> again = bootBefore == null ? Optional.empty() : bootId(target);
        if (again.isPresent() && !again.get().equals(bootBefore)) {
            throw new Stop("the output of --boot-id changes without a reboot");
        }
        return again.isPresent();
    }

    private Optional<String> bootId(Target target) {
        Job job = waiter.start(Objects.requireNonNull(plan.bootId()).fill(target.host(), target.name()), true);
        return waiter.finish(job, BOOT_ID_TIMEOUT)
                .filter(code -> code == 0)
                .map(code -> job.output().strip())
                .filter(id -> !id.isEmpty());
    }

    /** Restarted members prove no reboot, because packages restart them first. */
    private void awaitBoot(Target target) {
        if (plan.bootId() == null) {
            return;
        }
        waiter.await("the reboot", plan.timeout(), BOOT_ID_INTERVAL, () -> {
            Optional<String> id = bootId(target);
            if (id.isPresent() && !id.get().equals(bootBefore)) {
                return Optional.empty();
            }
            return Optional.of(id.isEmpty() ? NO_BOOT_ID : "the boot id is unchanged");
        });
    }

    /** It asks for no proof of a restart: some systems give none, and the command may have had nothing to do. */
    private void awaitServing(Target target) {
        Map<Member, Set<String>> scrapes = new HashMap<>();
        waiter.await("its return", plan.timeout(), () -> {
            Survey survey = survey();
            List<String> problems = new ArrayList<>();
            for (Member member : target.members()) {
                Scrape scrape = survey.scrape(member);
                scrapes.computeIfAbsent(member, first -> new HashSet<>()).add(scrape.startedAt());
                if (scrape.problem() != null) {
                    problems.add(member + " does not serve (" + scrape.problem() + ")");
                }
            }
            if (!problems.isEmpty()) {
                return Optional.of(String.join(", ", problems));
            }
            return scrapes.values().stream().allMatch(seen -> seen.size() >= SCRAPES_UNTIL_FRESH)
                    ? Optional.empty()
                    : Optional.of("no scrape since the command");
        });
    }

    private void retry(String goal, Runnable request) {
        waiter.await(goal, plan.timeout(), () -> {
            request.run();
            return Optional.empty();
        });
    }

    private void releaseIfPossible() {
        try {
            lease.release();
        } catch (CommandFailure failure) {
            report("cannot release the reservation: " + failure.getMessage());
        }
    }

    private Survey survey() {
        return new Survey(agent::cluster);
    }

    private void report(String text) {
        (label + text.replace("\n", "\n    ")).lines().forEach(output);
    }
}
