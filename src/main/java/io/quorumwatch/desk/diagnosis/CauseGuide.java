package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The remedies of a profile rendered for an example member, for the generated runbook. */
public final class CauseGuide {

    /** The member of all examples. */
    public static final MemberConfig MEMBER = new MemberConfig(
            "server-1",
            "member",
            URI.create("http://host-1:9100/metrics"),
            MemberConfig.Access.PLAIN,
            new MemberConfig.LogSource("journal", Map.of("unit", "server.service")));

    private CauseGuide() {}

    /** What is true when this is the cause. */
    public static String summary(WatchPlan plan, CauseSpec cause) {
        return example(plan).render(cause.key(), cause.summary());
    }

    /** As {@link #steps(WatchPlan, String)}, with the profile's default thresholds. */
    public static List<String> steps(Catalogue catalogue, String key) {
        return steps(examplePlan(catalogue), key);
    }

    /** The remedy of a cause or condition with all its variants, each labelled with when it applies; empty if it has none. */
    public static List<String> steps(WatchPlan plan, String key) {
        List<String> steps = new ArrayList<>();
        Runbook.of(plan.catalogue()).remedies().forEach((name, alternatives) -> {
            if (name.equals(key) || name.startsWith(key + ".")) {
                for (Remedy remedy : alternatives) {
                    steps.add(label(name.substring(key.length()), remedy, alternatives.size() > 1)
                            + example(plan).render(name, remedy.template()));
                }
            }
        });
        return steps;
    }

    /** A plan for a cluster that consists of the example member. */
    public static WatchPlan examplePlan(Catalogue catalogue) {
        Duration interval = Duration.ofSeconds(1);
        return WatchPlan.of(
                new ClusterConfig(
                        "CLUSTER",
                        "PROFILE",
                        interval,
                        interval,
                        false,
                        Parameters.NONE,
                        Map.of(),
                        List.of(MEMBER),
                        null),
                Set.of(MEMBER.role()),
                catalogue.thresholds());
    }

    private static StepTemplate example(WatchPlan plan) {
        return new StepTemplate(plan, MEMBER, null, Map.of());
    }

    private static String label(String variant, Remedy remedy, boolean oneOfSeveral) {
        List<String> parts = new ArrayList<>();
        if (!variant.isEmpty()) {
            parts.add(variant.substring(1).replace('-', ' '));
        }
        if (remedy.destructive()) {
            parts.add("destructive");
        }
        remedy.requires().forEach(precondition -> parts.add("only if " + describe(precondition)));
        remedy.unless().forEach(precondition -> parts.add("unless " + describe(precondition)));
        if (oneOfSeveral && !remedy.isConditional()) {
            parts.add("otherwise");
        }
        return parts.isEmpty() ? "" : "(" + String.join("; ", parts) + ") ";
    }

    private static String describe(String precondition) {
        if (precondition.equals(Remedy.HEALTHY_MAJORITY)) {
            return "a healthy majority of other members holds the data";
        }
        if (precondition.startsWith("detail.")) {
            return "the evidence has `" + precondition.substring("detail.".length()) + "`";
        }
        if (precondition.startsWith("member.")) {
            return "the member has `" + precondition.substring("member.".length()) + "`";
        }
        return precondition.startsWith("role=")
                ? "the role is " + precondition.substring("role=".length())
                : "`" + precondition + "` is active";
    }
}
