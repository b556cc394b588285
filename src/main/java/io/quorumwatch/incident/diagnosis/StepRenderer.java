package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.link.Link;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the alternative of a remedy whose preconditions hold now, and fills in its placeholders. */
final class StepRenderer {

    private static final Pattern MINUTE = Pattern.compile("([\\d-]+)T(\\d\\d:\\d\\d)[\\d:.]*Z");

    private final CaseFile file;
    private final Instant now;
    private final Preconditions preconditions;
    private final Set<String> templates = new HashSet<>();

    StepRenderer(CaseFile file, Instant now) {
        this.file = file;
        this.now = now;
        preconditions = new Preconditions(file, now);
    }

    /** The remedy of the step, of its key without the variant, or the general one. */
    Remedy select(Step step) {
        return alternatives(step).findFirst().orElseGet(() -> general(step));
    }

    /** The first check among the remedies of the step, or the general one, which refers to the runbook. */
    private Remedy selectCheck(Step step) {
        return alternatives(step)
                .filter(remedy -> !remedy.check().isEmpty())
                .findFirst()
                .map(Remedy::onlyCheck)
                .orElseGet(() -> general(step));
    }

    /** The remedy of a finding: its whole one if it may act, or else only its check. */
    Remedy select(Candidate finding) {
        return finding.mayAct() ? select(finding.step()) : selectCheck(finding.step());
    }

    /** What a message would ask for first. */
    List<Action> actionsOf(Candidate finding) {
        return render(select(finding).firstStep(), finding.step()).actions();
    }

    Instruction render(Step step) {
        return render(select(step), step);
    }

    /** A note or warning; empty if the runbook has none that applies. */
    Instruction optional(Step step) {
        return find(step.remedy(), step).map(remedy -> render(remedy, step)).orElse(Instruction.NONE);
    }

    /** The brief of a note; empty if it declares none, or one with a restart. */
    Instruction briefOfNote(Step step) {
        return find(step.remedy(), step)
                .filter(remedy -> !remedy.brief().isEmpty())
                .map(Remedy::firstStep)
                .filter(brief -> brief.restarts() == Restarts.NONE)
                .map(brief -> render(brief, step))
                .orElse(Instruction.NONE);
    }

    /** What precedes an instruction that may restart the step's member. The warning itself asks for nothing. */
    Instruction restartWarning(Instruction instruction, Step step) {
        return instruction.restartChoices().isEmpty()
                ? Instruction.NONE
                : Instruction.of(optional(new Step(Runbook.RESTART_WARNING, step.member(), Map.of()))
                        .text());
    }

    /** The remedy for the first step, and the members of the others to which it applies too. */
    Instruction renderForAll(Remedy remedy, List<Step> steps) {
        List<Instruction> parts =
                steps.stream().map(step -> render(remedy, step)).toList();
        String text = parts.get(0).text();
        List<String> others = IntStream.range(1, steps.size())
                .filter(index -> !parts.get(index).text().equals(text))
                .mapToObj(steps::get)
                .flatMap(StepRenderer::subject)
                .filter(name -> !name.equals(steps.get(0).member()))
                .distinct()
                .toList();
        return Instruction.join(parts)
                .withText(
                        others.isEmpty()
                                ? text
                                : text + (text.endsWith(".") ? "" : ".") + " The same applies to " + Prose.list(others)
                                        + ".");
    }

    private static Stream<String> subject(Step step) {
        Link link = step.details().get("link") instanceof String name ? Link.parse(name) : null;
        return Stream.ofNullable(link == null ? step.member() : "the link from " + link.from() + " to " + link.to());
    }

    /** The templates rendered so far. */
    Set<String> templates() {
        return templates;
    }

    private Optional<Remedy> find(String key, Step step) {
        return applicable(key, step).findFirst();
    }

    private Stream<Remedy> alternatives(Step step) {
        return Stream.of(step.remedy(), step.remedy().split("\\.", 2)[0]).flatMap(key -> applicable(key, step));
    }

    private Stream<Remedy> applicable(String key, Step step) {
        return file.runbook().remedies().getOrDefault(key, List.of()).stream()
                .filter(remedy -> preconditions.allow(remedy, step));
    }

    private static void addReadableForms(Map<String, Object> details) {
        Link link = details.get("link") instanceof String name ? Link.parse(name) : null;
        if (link != null) {
            details.put("between", link.from() + " and " + link.to());
        }
        Matcher expiry = MINUTE.matcher(String.valueOf(details.get("expires_at")));
        if (expiry.matches()) {
            details.put("expiry", expiry.group(1) + " " + expiry.group(2) + " UTC");
        }
    }

    /** The members that do not respond; null if all do. */
    private @Nullable String unreached() {
        List<String> names = file.members().stream()
                .filter(member -> !member.answers())
                .map(MemberCase::name)
                .toList();
        return names.isEmpty() ? null : Prose.list(names);
    }

    private Remedy general(Step step) {
        return find(Cause.UNKNOWN, step).orElseThrow();
    }

    Instruction render(Remedy remedy, Step step) {
        templates.add(remedy.template());

        List<String> leaders = file.leaders();
        String leader = leaders.size() == 1 ? leaders.get(0) : null;
        MemberConfig member = Stream.of(
                        Stream.ofNullable(file.member(step.member())),
                        Stream.ofNullable(file.member(leader)),
                        file.committee().stream(),
                        file.members().stream())
                .flatMap(members -> members)
                .map(MemberCase::member)
                .findFirst()
                .orElseGet(() -> new MemberConfig("the member", "", null, MemberConfig.Access.PLAIN, null));
        Map<String, Object> details = new HashMap<>(step.details());
        details.putIfAbsent("condition", step.remedy().split("\\.", 2)[0]);
        addReadableForms(details);
        details.computeIfAbsent("unreached", key -> unreached());
        if (member.pod() != null) {
            details.put("namespace", member.pod().namespace());
        }
        MemberCase target = file.member(step.member());
        if (target != null && remedy.destructive()) {
            preconditions.healthyPeers(target).stream()
                    .findFirst()
                    .ifPresent(peer -> details.put("healthy_member", peer.name()));
            Optional.ofNullable(target.page())
                    .map(MemberReading::identity)
                    .ifPresent(id -> details.put("identity", id));
        }
        // A step must not send the reader to the link between a member and itself.
        boolean namesItself = member.name().equals(leader) && remedy.template().contains("{member}");
        String text = new StepTemplate(file.plan(), member, namesItself ? null : leader, details)
                .render(step.remedy(), remedy.template());
        return new StepActions(file, step, member.name(), now).of(remedy, text);
    }
}
