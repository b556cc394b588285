package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.roll.RollAgent.Member;
import io.quorumwatch.cli.roll.RollAgent.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What happens before the first command: it refuses a roll that could not finish, and describes one that can. It changes nothing. */
public record Preflight(RollPlan plan, RollAgent agent, Machine machine) {

    /** The lines of a dry run. */
    public List<String> describe() {
        List<Target> targets = check();
        Survey survey = new Survey(agent::cluster);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            lines.add((i + 1) + ". " + target.name());
            for (Member leader : survey.leaders(target)) {
                CommandTemplate handover = plan.handovers().get(leader.cluster());
                lines.add("   leads " + leader.cluster()
                        + (handover == null
                                ? ""
                                : ", handover: " + CommandTemplate.quote(handover.fill(target.host(), leader.name()))));
            }
            lines.add("   command: " + CommandTemplate.quote(plan.command().fill(target.host(), target.name())));
        }
        return lines;
    }

    /** Returns the targets in their present order, or throws the first refusal. */
    List<Target> check() {
        Survey survey = new Survey(agent::cluster);
        plan.targets().forEach(this::requireOtherMachine);
        List<Target> targets = plan.targets().stream().map(agent::target).toList();
        for (String cluster : plan.handovers().keySet()) {
            if (targets.stream()
                    .flatMap(Preflight::affected)
                    .noneMatch(each -> each.cluster().equals(cluster))) {
                throw CommandFailure.usage("--handover: this roll affects no member of " + cluster
                        + "; check the name, and for a dependent its parameter dcs or storage");
            }
        }
        targets.forEach(this::requireUsableNames);
        requireDistinct(targets);
        boolean steady = targets.stream().allMatch(survey::serves);
        for (Target target : targets) {
            survey.deadEnd(agent.check(target.name()), steady).ifPresent(reason -> {
                throw CommandFailure.usage(
                        "the roll could not finish, because waiting does not end this refusal:\n" + reason);
            });
            survey.requireHandovers(target, plan.handovers().keySet());
        }
        return survey.order(targets);
    }

    private static Stream<Member> affected(Target target) {
        return Stream.concat(target.members().stream(), target.dependents().stream());
    }

    private void requireOtherMachine(String target) {
        if (plan.hosts() && machine.isSelf(target)) {
            throw CommandFailure.usage(
                    target + " is this machine, so its reboot would end the roll; run it on another host");
        }
    }

    private void requireUsableNames(Target target) {
        Stream.concat(Stream.of(plan.command()), Stream.ofNullable(plan.bootId()))
                .forEach(command -> command.requireUsable(target.host(), target.name()));
        affected(target)
                .forEach(member -> Stream.ofNullable(plan.handovers().get(member.cluster()))
                        .forEach(handover -> handover.requireUsable(target.host(), member.name())));
    }

    /** Equal commands cannot each restart only the member that was approved. */
    private void requireDistinct(List<Target> targets) {
        Map<List<String>, String> seen = new HashMap<>();
        for (Target target : targets) {
            String other = seen.put(plan.command().fill(target.host(), target.name()), target.name());
            if (other != null) {
                throw CommandFailure.usage(other + " and " + target.name()
                        + " share a host, so the command is the same for both; use " + CommandTemplate.MEMBER);
            }
        }
    }
}
