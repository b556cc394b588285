package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.Texts;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.ObservedMember;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** States a cause as part of a sentence, such as "etcd-1 and etcd-2 have stopped". A cause without a template uses its summary. */
public final class Headlines {

    private static final Map<String, String> SHARED = Texts.load("runbook/headlines.yaml");
    private static final String SUBJECTS = "{subjects}";
    private static final String DETAIL = "{detail.";

    private final SortedMap<String, String> templates = new TreeMap<>(SHARED);

    /** Parses the headlines while the profile is loaded. */
    public Headlines(Layers layers) {
        templates.putAll(layers.merged("headlines", (cause, text) -> text.text()));
    }

    public static Headlines of(Catalogue catalogue) {
        return catalogue.section(Headlines.class, (layers, unused) -> new Headlines(layers));
    }

    /** The key of the cause's headline. A variant of its step can have its own, and so can a flag in its evidence, or a signal that its member reports. */
    public String keyOf(Candidate cause, CaseFile file) {
        String key = cause.id().cause();
        String variant = cause.step().remedy();
        if (variant.startsWith(key + ".") && templates.containsKey(variant)) {
            return variant;
        }
        MemberCase member = file.member(cause.id().subject());
        MemberReading reading = member == null || cause.phase() != Phase.PRESENT ? null : member.page();
        return templates.subMap(key + ".", key + "/").keySet().stream()
                .filter(each -> holds(each.substring(key.length() + 1), cause, reading))
                .findFirst()
                .orElse(key);
    }

    private static boolean holds(String name, Candidate cause, @Nullable MemberReading reading) {
        return Objects.equals(cause.step().details().get(name), true)
                || (reading != null && reading.signals().get(name) > 0);
    }

    /** Returns null for the cause {@code unknown}. */
    public @Nullable String render(
            CaseFile file, String cause, List<String> subjects, Map<String, Object> details, Phase phase) {
        if (cause.equals(Cause.UNKNOWN)) {
            return null;
        }
        String ending = phase == Phase.ENDED ? ending(file, cause, subjects) : "";
        if (!ending.isEmpty()) {
            return ending;
        }
        String template = templates.get(
                subjects.isEmpty() && templates.containsKey(cause + ".cluster") ? cause + ".cluster" : cause);
        template = template == null ? null : withDetails(template, details);
        if (template != null && template.contains(DETAIL)) {
            template = templates.get(cause + ".cluster");
        }
        if (template == null || template.contains(DETAIL) || (subjects.isEmpty() && template.contains(SUBJECTS))) {
            return Prose.about(summary(file, cause, subjects), subjects);
        }
        String signal = cause.substring(cause.indexOf('.') + 1);
        if (cause.contains(".") && template.contains("{" + signal + "}")) {
            String clauses = withSignals(file, inPresent(template, false), subjects);
            return clauses.isEmpty()
                    ? render(file, cause.substring(0, cause.indexOf('.')), subjects, details, phase)
                    : clauses;
        }
        boolean aboutSubjects = template.startsWith(SUBJECTS);
        boolean plural = aboutSubjects && subjects.size() > 1;
        String text = phase == Phase.PRESENT ? inPresent(template, plural) : inPast(template, plural);
        return file.plan().text().render(text, null).replace(SUBJECTS, Prose.list(subjects));
    }

    /** How the fault ended, from the template {@code CAUSE.ended.several}, {@code CAUSE.ended} or {@code CAUSE.cluster.ended}; empty unless every subject has the signals that it names. */
    public String ending(CaseFile file, String cause, List<String> subjects) {
        if (subjects.isEmpty()) {
            return file.plan().text().render(templates.getOrDefault(cause + ".cluster.ended", ""), null);
        }
        String several = withSignals(file, templates.getOrDefault(cause + ".ended.several", ""), subjects);
        return several.isEmpty() ? withSignals(file, templates.getOrDefault(cause + ".ended", ""), subjects) : several;
    }

    /** The title of a resolution, from the template {@code CONDITION.resolved} of a condition whose end proves no recovery; else null. */
    public @Nullable String resolution(String condition) {
        return templates.get(condition + ".resolved");
    }

    /** The template with each subject's signals, every result once; empty if a subject lacks one of them. */
    private static String withSignals(CaseFile file, String template, List<String> subjects) {
        Set<String> clauses = new LinkedHashSet<>();
        for (String subject : subjects) {
            ObservedMember member = file.state().member(subject);
            String clause = file.plan().text().render(template.replace(SUBJECTS, "{member}"), subject);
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

    private static String withDetails(String template, Map<String, Object> details) {
        String text = template;
        for (Map.Entry<String, Object> detail : details.entrySet()) {
            String value = detail.getValue() instanceof List<?> values
                    ? Prose.list(values.stream().map(String::valueOf).toList())
                    : String.valueOf(detail.getValue());
            // A value is foreign text, and must not become a placeholder.
            text = text.replace(
                    DETAIL + detail.getKey() + "}", value.replace('{', '(').replace('}', ')'));
        }
        return text;
    }

    private static String inPresent(String template, boolean plural) {
        return template.replace("{is}", plural ? "are" : "is")
                .replace("{are}", "are")
                .replace("{has}", plural ? "have" : "has")
                .replace("{have}", plural ? "have" : "has")
                .replace("{cannot}", "cannot");
    }

    private static String inPast(String template, boolean plural) {
        return template.replace("{is}", plural ? "were" : "was")
                .replace("{are}", "were")
                .replace("{has} ", "")
                .replace("{have}", "had")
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
