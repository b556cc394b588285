package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the alternative of a remedy whose preconditions hold now, and fills in its placeholders. */
final class StepRenderer {

    private final CaseFile file;
    private final Preconditions preconditions;
    private final Set<String> templates = new HashSet<>();
    private final List<List<String>> restarts = new ArrayList<>();
    private final Set<String> declaredRestarts = new TreeSet<>();
    private boolean destructive;

    StepRenderer(CaseFile file, Instant now) {
        this.file = file;
        preconditions = new Preconditions(file, now);
    }

    /** The remedy of the step, of its key without the variant, or the general one. */
    Remedy select(Step step) {
        return alternatives(step).findFirst().orElseGet(() -> general(step));
    }

    /** The first check among the remedies of the step, or the general one, which refers to the runbook. */
    Remedy selectCheck(Step step) {
        return alternatives(step)
                .filter(remedy -> !remedy.check().isEmpty())
                .findFirst()
                .map(Remedy::onlyCheck)
                .orElseGet(() -> general(step));
    }

    String render(Step step) {
        return render(select(step), step);
    }

    /** The text of a note or warning; empty if the runbook has none that applies. */
    String optional(Step step) {
        return find(step.remedy(), step).map(remedy -> render(remedy, step)).orElse("");
    }

    /** Like {@link #optional}, but also empty if the text declares a restart or can lose data. */
    String optionalIfHarmless(Step step) {
        return find(step.remedy(), step)
                .filter(remedy -> !remedy.destructive()
                        && (remedy.restarts() == Restarts.NONE || remedy.restarts() == Restarts.UNDECLARED))
                .map(remedy -> render(remedy, step))
                .orElse("");
    }

    /** The brief of a note; empty if it declares none, or one with a restart. */
    String briefOfNote(Step step) {
        return find(step.remedy(), step)
                .filter(remedy -> !remedy.brief().isEmpty())
                .map(Remedy::firstStep)
                .filter(brief -> brief.restarts() == Restarts.NONE)
                .map(brief -> render(brief, step))
                .orElse("");
    }

    /** The templates rendered so far. */
    Set<String> templates() {
        return templates;
    }

    /** Returns and forgets the restarts that the steps rendered so far recommend, each as the members to choose from. */
    List<List<String>> takeRestarts() {
        List<List<String>> taken = List.copyOf(restarts);
        restarts.clear();
        return taken;
    }

    /** Returns and forgets the members among {@link #takeRestarts} whose restart is declared, and not merely possible. */
    List<String> takeDeclaredRestarts() {
        List<String> taken = List.copyOf(declaredRestarts);
        declaredRestarts.clear();
        return taken;
    }

    /** Returns and forgets whether a step rendered so far can lose data. */
    boolean takeDestructive() {
        boolean taken = destructive;
        destructive = false;
        return taken;
    }

    /** Whether the text could have been rendered from a destructive remedy. */
    boolean mayBeDestructive(String text) {
        return file.runbook().mayBeDestructive(text);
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

    private Remedy general(Step step) {
        return find(Cause.UNKNOWN, step).orElseThrow();
    }

    String render(Remedy remedy, Step step) {
        templates.add(remedy.template());
        destructive |= remedy.destructive();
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
        String text = new StepTemplate(file.plan(), member, leader, details).render(step.remedy(), remedy.template());
        List<List<String>> recommended = restarts(remedy, member.name(), text);
        restarts.addAll(recommended);
        if (remedy.restarts() != Restarts.UNDECLARED && !step.remedy().equals(Runbook.RESTART_WARNING)) {
            recommended.forEach(declaredRestarts::addAll);
        }
        return text;
    }

    private List<List<String>> restarts(Remedy remedy, String member, String text) {
        Stream<String> names = file.members().stream().map(MemberCase::name);
        Predicate<String> named =
                name -> text.contains(name) && text.matches("(?s).*(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-]).*");
        var voters = file.state().membership().voters();
        return switch (remedy.restarts()) {
            case NONE -> List.of();
            case MEMBER -> List.of(List.of(member));
            case ANY -> List.of(names.filter(voters::contains).toList());
            case NAMED -> names.filter(named).map(List::of).toList();
            case UNDECLARED ->
                Stream.concat(Stream.of(member), names.filter(named))
                        .map(List::of)
                        .toList();
        };
    }
}
