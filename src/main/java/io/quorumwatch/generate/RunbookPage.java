package io.quorumwatch.generate;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Explanation;
import io.quorumwatch.catalogue.Hold;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.CauseGuide;
import io.quorumwatch.profile.Profiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The runbook as one page of Markdown. A condition's key is its heading, and so its anchor, wherever the page is published. */
public final class RunbookPage {

    private static final String INTRODUCTION = """
            # Runbook of Quorumwatch

            Written by `quorumwatch generate runbook`: every condition that can fire, what it means, and what to do.

            **When you are paged**, ask the agent first: `quorumwatch explain` ranks the causes of the incident by what it has seen, with the facts
            for and against each, and names the next step with your own hosts in it. This page is for what remains, and for when the agent cannot be
            asked. Its examples are about a member called `%s`.

            Times and limits are the defaults. `thresholds` in the configuration changes them by the names that are used here, and a profile leaves
            out what its kind of system does not have.
            """.replace("%s", CauseGuide.MEMBER.name());

    /** So many causes can be told where they are needed; more are told once for all, below. */
    private static final int FEW = 8;

    private static final List<Catalogue> CATALOGUES = Profiles.load().names().stream()
            .map(name -> Profiles.load().profile(name).catalogue())
            .toList();

    private RunbookPage() {}

    private static List<CauseSpec> allCauses() {
        Map<String, CauseSpec> causes = new LinkedHashMap<>();
        CATALOGUES.forEach(each -> Runbook.of(each).causes().forEach(cause -> causes.put(cause.key(), cause)));
        return List.copyOf(causes.values());
    }

    private static String steps(String key) {
        return CATALOGUES.stream()
                .flatMap(each -> CauseGuide.steps(each, key).stream())
                .distinct()
                .collect(Collectors.joining("<br>"));
    }

    private static String meaning(CauseSpec cause) {
        return CauseGuide.summary(CauseGuide.examplePlan(Catalogue.DEFAULT), cause);
    }

    /** The page. */
    public static String markdown() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        Map<String, List<Condition>> sections = Arrays.stream(Condition.values())
                .collect(Collectors.groupingBy(Condition::runbook, LinkedHashMap::new, Collectors.toList()));
        page.append("\n| condition | what is wrong | can become |\n|---|---|---|\n");
        sections.values().stream().flatMap(List::stream).forEach(condition -> page.append(row(condition)));
        sections.forEach((section, conditions) -> {
            page.append("\n## ").append(section).append('\n');
            conditions.forEach(condition -> page.append(section(condition)));
        });
        page.append("\n## When nobody judges\n");
        Alert.unwatched()
                .forEach(alert -> page.append(heading(alert.key()))
                        .append(alert.description())
                        .append('\n'));
        page.append("\n## Causes\n");
        for (CauseSpec cause : allCauses()) {
            page.append(section(cause));
        }
        return page.toString();
    }

    private static String row(Condition condition) {
        return "| " + link(condition.key(), condition.key()) + " | " + condition.summary() + " | "
                + condition.loudest().word() + " |\n";
    }

    private static String section(Condition condition) {
        List<String> facts = new ArrayList<>();
        facts.add("**How loud**: " + loudness(condition) + ", for "
                + condition.audience().word());
        List<Limit> limits = Explanation.limits(condition);
        if (!limits.isEmpty()) {
            facts.add("**Limits**: "
                    + limits.stream()
                            .map(limit -> "`" + limit.key() + "` " + limit.words())
                            .collect(Collectors.joining(", ")));
        }
        List<String> panels = Dashboard.titles(condition.concern());
        if (!panels.isEmpty()) {
            facts.add("**On the dashboard**: " + String.join(", ", panels));
        }
        String remedy = steps(condition.key());
        if (!remedy.isEmpty()) {
            facts.add("**Next step**: " + remedy);
        }
        List<CauseSpec> causes = allCauses().stream()
                .filter(cause -> cause.explains().contains(condition.key()))
                .toList();
        return heading(condition.key()) + Explanation.of(condition) + "\n\n"
                + facts.stream().map(fact -> "- " + fact + "\n").collect(Collectors.joining())
                + causes(causes);
    }

    private static String causes(List<CauseSpec> causes) {
        if (causes.size() > FEW) {
            return "- **Possible causes**: "
                    + causes.stream().map(RunbookPage::link).collect(Collectors.joining(", ")) + "\n";
        }
        return causes.stream()
                .map(cause -> "| " + link(cause) + " | " + meaning(cause) + " | "
                        + steps(cause.key()).replace("|", "\\|") + " |\n")
                .collect(Collectors.joining(
                        "", causes.isEmpty() ? "" : "\n| cause | when | next step |\n|---|---|---|\n", ""));
    }

    private static String section(CauseSpec cause) {
        return heading("Cause: " + cause.key()) + sentence(meaning(cause)) + "\n\n- **Next step**: "
                + steps(cause.key()) + "\n";
    }

    /** Such as {@code warning after 8s, page after 1m}. */
    private static String loudness(Condition condition) {
        Hold warning = condition.warning();
        Hold page = condition.page();
        String loudest = condition.loudest().word();
        if (warning != null && page != null && warning.equals(page)) {
            return "up to " + loudest + ", " + page.words();
        }
        List<String> steps = new ArrayList<>();
        if (warning != null) {
            steps.add(Severity.WARNING.word() + " " + warning.words());
        }
        if (page != null) {
            steps.add(loudest + " " + page.words());
        }
        return String.join(", ", steps);
    }

    private static String heading(String text) {
        return "\n### " + text + "\n\n";
    }

    private static String sentence(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }

    /** Some causes are called like a condition, so their headings say what they are. */
    private static String link(CauseSpec cause) {
        return link(cause.key(), "cause-" + cause.key());
    }

    private static String link(String text, String anchor) {
        return "[" + text + "](#" + anchor + ")";
    }
}
