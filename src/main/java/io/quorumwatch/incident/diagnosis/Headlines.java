package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.Texts;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.ObservedMember;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** States a cause as part of a sentence, such as "etcd-1 and etcd-2 have stopped". A cause without a template uses its summary. */
final class Headlines {

    private static final Map<String, String> SHARED = Texts.load("runbook/headlines.yaml");
    private static final String SUBJECTS = "{subjects}";

    private final Map<String, String> templates = new HashMap<>(SHARED);

    private Headlines(Catalogue catalogue) {
        catalogue
                .runbook()
                .forEach(file ->
                        file.get("headlines").entries().forEach((cause, text) -> templates.put(cause, text.text())));
    }

    static Headlines of(Catalogue catalogue) {
        return catalogue.parsed(Headlines.class, Headlines::new);
    }

    /** The key of the cause's headline. A variant of its step can have its own. */
    String keyOf(Candidate cause) {
        String key = cause.id().cause();
        String variant = cause.step().remedy();
        return variant.startsWith(key + ".") && templates.containsKey(variant) ? variant : key;
    }

    /** Returns null for the cause {@code unknown}. */
    @Nullable
    String render(CaseFile file, String cause, List<String> subjects, Phase phase) {
        if (cause.equals(Cause.UNKNOWN)) {
            return null;
        }
        String ending = phase == Phase.ENDED ? ending(file, cause, subjects) : "";
        if (!ending.isEmpty()) {
            return ending;
        }
        String template = templates.get(
                subjects.isEmpty() && templates.containsKey(cause + ".cluster") ? cause + ".cluster" : cause);
        if (template == null || (subjects.isEmpty() && template.contains(SUBJECTS))) {
            return Prose.about(summary(file, cause, subjects), subjects);
        }
        boolean aboutSubjects = template.startsWith(SUBJECTS);
        boolean plural = aboutSubjects && subjects.size() > 1;
        String text = phase == Phase.PRESENT ? inPresent(template, plural) : inPast(template, plural);
        if (phase == Phase.AWAITING_SERVICE) {
            // A member that does not respond may be back without the agent seeing it.
            boolean seen = subjects.stream()
                    .map(file::member)
                    .allMatch(member ->
                            member == null || !member.presence().isSilent() || ProcessFacts.respondsWithError(member));
            String since = seen ? " and {is} not back in service yet" : " and {has} not been seen serving since";
            text += aboutSubjects ? inPresent(since, plural) : ", and recovery is not complete";
        }
        return file.plan().text().render(text, null).replace(SUBJECTS, Prose.list(subjects));
    }

    /** How the fault ended, from the template {@code CAUSE.ended}; empty unless every subject has the signals that it names. */
    private String ending(CaseFile file, String cause, List<String> subjects) {
        Set<String> clauses = new LinkedHashSet<>();
        for (String subject : subjects) {
            ObservedMember member = file.state().member(subject);
            String clause = file.plan().text().render(templates.getOrDefault(cause + ".ended", ""), subject);
            for (String signal : ConditionText.placeholders(clause)) {
                if (member == null || !member.signals().has(signal)) {
                    return "";
                }
                clause = clause.replace(
                        "{" + signal + "}",
                        Long.toString(Math.round(member.signals().get(signal))));
            }
            clauses.add(clause);
        }
        return String.join("; ", clauses);
    }

    private static String inPresent(String template, boolean plural) {
        return template.replace("{is}", plural ? "are" : "is")
                .replace("{are}", "are")
                .replace("{has}", plural ? "have" : "has")
                .replace("{cannot}", "cannot");
    }

    private static String inPast(String template, boolean plural) {
        return template.replace("{is}", plural ? "were" : "was")
                .replace("{are}", "were")
                .replace("{has} ", "")
                .replace("{cannot}", "could not");
    }

    private static String summary(CaseFile file, String cause, List<String> subjects) {
        String subject = subjects.size() == 1 ? subjects.get(0) : null;
        CauseSpec spec = file.runbook().cause(cause);
        String text = spec == null
                ? file.plan().text().summary(cause, subject)
                : file.plan().text().render(spec.summary(), subject);
        return Prose.clause(text);
    }
}
