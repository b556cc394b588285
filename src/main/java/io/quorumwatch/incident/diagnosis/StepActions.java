package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.runbook.ActionSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.link.Link;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the members of a remedy's actions. */
record StepActions(CaseFile file, Step step, String member, Instant now) {

    /** A remedy without a restart among its actions may declare one with {@code restarts}. */
    Instruction of(Remedy remedy, String text) {
        List<Action> actions =
                remedy.allActions().stream().flatMap(this::resolve).collect(Collectors.toCollection(ArrayList::new));
        if (remedy.allActions().stream().noneMatch(spec -> spec.action().restarts())) {
            List<List<String>> choices = switch (remedy.restarts()) {
                case NONE, UNDECLARED -> List.of();
                case MEMBER -> List.of(List.of(member));
                case ANY -> List.of(members(ActionSpec.Group.VOTERS).toList());
                case NAMED -> namedIn(text).map(List::of).toList();
            };
            choices.forEach(names -> actions.add(
                    new Action(Action.Kind.RESTART, names, 1, List.of(), null, remedy.destructive(), false)));
        }
        List<String> possible = remedy.restarts() == Restarts.UNDECLARED
                ? Stream.concat(Stream.of(member), namedIn(text)).toList()
                : List.of();
        return new Instruction(
                text, actions, possible, !possible.isEmpty() && remedy.mayRestart(), remedy.destructive());
    }

    private Stream<Action> resolve(ActionSpec spec) {
        List<String> names = Stream.concat(
                        spec.groups().stream().flatMap(this::members),
                        spec.details().stream().flatMap(this::detail))
                .filter(name -> file.member(name) != null)
                .distinct()
                .toList();
        if (spec.action().restarts() && !spec.details().isEmpty()) {
            return names.stream().map(name -> spec.action().on(List.of(name), 1));
        }
        int enough = spec.groups().contains(ActionSpec.Group.ANY) ? 1 : names.size();
        if (spec.groups().contains(ActionSpec.Group.NEEDED)
                && step.details().get(QuorumFacts.COUNT) instanceof Integer needed) {
            enough = needed;
        }
        return Stream.of(spec.action().on(names, Math.min(enough, names.size())));
    }

    private Stream<String> members(ActionSpec.Group group) {
        return switch (group) {
            case MEMBER -> Stream.of(member);
            case LEADER -> file.leaders().stream();
            case VOTERS, ANY -> voters().map(MemberCase::name);
            case ALL -> file.members().stream().map(MemberCase::name);
            case ABSENT ->
                voters().filter(voter -> !voter.answers() && !QuorumFacts.mustStayStopped(voter, file, now))
                        .map(MemberCase::name);
            case NEEDED -> detail(QuorumFacts.MEMBERS);
            case NONE -> Stream.empty();
        };
    }

    private Stream<MemberCase> voters() {
        return file.members().stream()
                .filter(each -> file.state().membership().voters().contains(each.name()));
    }

    private Stream<String> detail(String name) {
        Object value = step.details().get(name);
        Link link = value instanceof String text ? Link.parse(text) : null;
        if (link != null) {
            return Stream.of(link.from(), link.to());
        }
        return value instanceof Collection<?> values
                ? values.stream().map(String::valueOf)
                : Stream.ofNullable(value).map(String::valueOf);
    }

    /** Only for a user's remedy that has no actions. */
    private Stream<String> namedIn(String text) {
        return members(ActionSpec.Group.ALL).filter(name -> Prose.mentions(text, name));
    }
}
