package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.ProfileNode;
import java.util.List;
import java.util.Map;

/** Whom a step tells the operator to restart or stop, as its actions or its {@code restarts} key declare. */
public enum Restarts {
    NONE,
    /** The step's {@code {member}}. */
    MEMBER,
    /** Voters of the operator's choice, or all in turn. */
    ANY,
    /** Every member that the finished text names. */
    NAMED,
    /** It may restart its {@code {member}}, and any other member that it names. */
    UNDECLARED;

    static final String KEY = "restarts";

    /** The declaration of a step, or of a whole file. */
    static Restarts declaredBy(ProfileNode node, Restarts otherwise) {
        return node.isMap() && node.has(KEY)
                ? node.get(KEY).oneOf(Map.of("none", NONE, "member", MEMBER, "any", ANY, "named", NAMED))
                : otherwise;
    }

    /** What these actions declare, if one of them is a restart. */
    static Restarts declaredBy(List<ActionSpec> actions, Restarts otherwise) {
        return actions.stream()
                .filter(spec -> spec.action().restarts())
                .findFirst()
                .map(spec -> spec.groups().equals(List.of(ActionSpec.Group.MEMBER)) ? MEMBER : ANY)
                .orElse(otherwise);
    }

    /** Applies this default of a file to one of its steps. The placeholder {@code {restart}} is a declaration too. */
    Restarts forStep(String template) {
        return this != UNDECLARED && template.contains("{restart}") ? MEMBER : this;
    }
}
