package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.List;
import java.util.stream.Collectors;

/** Parses one remedy: a text, or a list of alternatives of which the first that applies is used. */
record RemedyParser(Catalogue catalogue, Restarts fileDefault) {

    static final String STOP_ON_ERROR = " Continue only if the backup succeeded, and stop at any unexpected error. ";

    List<Remedy> parse(String key, ProfileNode node) {
        List<Remedy> alternatives =
                node.nonEmpty().items().stream().map(this::alternative).toList();
        boolean optional =
                key.equals(Runbook.RESTART_WARNING) || key.endsWith(Runbook.NOTE) || key.endsWith(Runbook.RECOVERED);
        if (!optional && alternatives.get(alternatives.size() - 1).isConditional()) {
            throw node.invalid("no default step", "a last alternative without if or unless");
        }
        return alternatives;
    }

    Remedy plain(String template) {
        return new Remedy(
                List.of(), List.of(), template, false, fileDefault.forStep(template), "", "", List.of(), List.of());
    }

    private Remedy alternative(ProfileNode node) {
        if (!node.isMap()) {
            return plain(StepTemplate.read(node, catalogue.declaredLimits()));
        }
        return withFirstStep(procedure(node), node);
    }

    /** Adds the brief and the actions that an alternative or a rule declares. Actions declare its restarts too. */
    Remedy withFirstStep(Remedy remedy, ProfileNode node) {
        List<ActionSpec> actions = ActionSpec.parseAll(node.get("action"));
        List<ActionSpec> then = ActionSpec.parseAll(node.get("then"));
        if (!remedy.check().isEmpty() && !actions.stream().allMatch(ActionSpec::inspects)) {
            throw node.get("action").invalid("a check that does more than inspect", "that action under then");
        }
        Restarts implied = remedy.restarts() == Restarts.UNDECLARED && !actions.isEmpty()
                ? Restarts.NONE.forStep(remedy.template())
                : remedy.restarts();
        Restarts restarts = Restarts.declaredBy(actions, Restarts.declaredBy(then, implied));
        return new Remedy(
                remedy.requires(),
                remedy.unless(),
                remedy.template(),
                remedy.destructive(),
                restarts,
                remedy.check(),
                node.has("brief") ? brief(node, remedy, restarts) : "",
                actions,
                then);
    }

    private String brief(ProfileNode node, Remedy remedy, Restarts declared) {

        String brief = text(node.get("brief"));
        boolean restarts = brief.contains("{restart}");
        if (!remedy.check().isEmpty() && (restarts || brief.contains("{start}"))) {
            throw node.get("brief")
                    .invalid("a brief of a check that starts or restarts a member", "only what to check");
        }
        if (restarts && (remedy.destructive() || declared != Restarts.MEMBER)) {
            throw node.get("brief")
                    .invalid(
                            "a restart that may not be safe as a first action",
                            "{restart} only in the brief of a step with restarts: member that is not destructive");
        }
        return brief;
    }

    private Remedy procedure(ProfileNode node) {
        List<String> requires = preconditions(node.get("if"));
        List<String> unless = preconditions(node.get("unless"));
        if (!node.has("destructive") && !node.has("backup")) {
            node.allowOnly(
                    "if", "unless", "brief", "check", "step", "backup", "destructive", "action", "then", Restarts.KEY);
            String check = check(node);
            if (!check.isEmpty() && !node.has("step")) {
                return new Remedy(requires, unless, check, false, Restarts.NONE, check, "", List.of(), List.of());
            }
            String step = (check + " " + text(node.get("step"))).strip();
            return new Remedy(
                    requires,
                    unless,
                    step,
                    false,
                    Restarts.declaredBy(node, fileDefault.forStep(step)),
                    check,
                    "",
                    List.of(),
                    List.of());
        }
        node.allowOnly("if", "unless", "brief", "intro", "backup", "destructive", "action", "then", Restarts.KEY);
        if (requires.stream().allMatch(precondition -> precondition.startsWith("role="))) {
            throw node.invalid(
                    "destructive step without an observed precondition",
                    "an if, such as [" + Remedy.HEALTHY_MAJORITY + "]");
        }
        if (!node.has("backup")) {
            throw node.invalid("destructive step without a backup", "a backup step to run first");
        }
        String steps = node.has("intro")
                ? numbered(node)
                : text(node.get("backup")) + STOP_ON_ERROR + text(node.get("destructive"));
        return new Remedy(
                requires,
                unless,
                steps,
                true,
                Restarts.declaredBy(node, fileDefault.forStep(steps)),
                "",
                "",
                List.of(),
                List.of());
    }

    private String check(ProfileNode node) {
        String check = node.has("check") ? text(node.get("check")) : "";
        if (check.contains("{restart}") || check.contains("{start}")) {
            throw node.get("check").invalid("a check that starts or restarts a member", "that part under step");
        }
        return check;
    }

    /** The introduction, and then one numbered line for the backup and for each destructive part. */
    private String numbered(ProfileNode node) {
        StringBuilder steps = new StringBuilder(text(node.get("intro")));
        steps.append("\n1. ").append(text(node.get("backup"))).append(STOP_ON_ERROR.stripTrailing());
        int number = 2;
        for (ProfileNode part : parts(node.get("destructive"))) {
            steps.append('\n').append(number++).append(". ").append(text(part));
        }
        return steps.toString();
    }

    /** A list of texts is joined, so that steps can share a command through YAML anchors. */
    private String text(ProfileNode node) {
        return node.isList()
                ? parts(node).stream().map(this::text).collect(Collectors.joining(" "))
                : StepTemplate.read(node, catalogue.declaredLimits());
    }

    private static List<ProfileNode> parts(ProfileNode node) {
        return node.isList() ? node.nonEmpty().items() : List.of(node);
    }

    private List<String> preconditions(ProfileNode list) {
        for (ProfileNode item : list.items()) {
            String name = item.text();
            boolean known = name.equals(Remedy.HEALTHY_MAJORITY)
                    || name.startsWith("role=")
                    || name.startsWith("detail.")
                    || (name.startsWith(Remedy.SIGNAL) && catalogue.hasSignal(name.substring(Remedy.SIGNAL.length())))
                    || catalogue.condition(name.replaceFirst("^member\\.", "")) != null;
            if (!known) {
                throw item.invalid(
                        "a condition, member.CONDITION, signal.SIGNAL, role=ROLE, detail.NAME, detail.NAME=VALUE or "
                                + Remedy.HEALTHY_MAJORITY);
            }
        }
        return list.texts();
    }
}
