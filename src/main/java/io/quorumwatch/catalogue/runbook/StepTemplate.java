package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.MemberConfig;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the placeholders of a remedy. Inserted values are never expanded again, and are quoted inside commands. A value that is not
 * known is described instead, so the result is always a finished sentence.
 */
public final class StepTemplate {

    /** A shell variable or a Go template in a command is not a placeholder. Matching the brace first is faster. */
    static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?<![$%{]\\{)((?:log|metric|term):[^}]+|[a-z][a-z0-9_.-]*)}");

    /** One placeholder, which leaves out a host that adds nothing to the member's name. */
    static final String MEMBER_ON_HOST = "{member} on {host}";

    private static final Set<String> VALUES =
            Set.of("member", "host", "url", "cluster", "profile", "leader-name", "threshold");
    private static final Set<String> CLAUSES =
            Set.of("restart", "start", "process-state", "exit-log", "log-tail", "crash-log", "inspect", "certificate");
    /** An aside that only quotes a value, such as " (now {url})". */
    private static final Pattern ASIDE = Pattern.compile(" \\((?:now )?\\{([a-z][a-z0-9_.-]*)}\\)");

    private static final String DETAIL = "detail.";
    private static final String PARAMETER = "parameter.";

    private final WatchPlan plan;
    private final @Nullable MemberConfig member;
    private final MemberCommands commands;
    private final @Nullable String leader;
    private final Map<String, Object> details;

    /** Without a member, the text applies to any member. */
    public StepTemplate(
            WatchPlan plan, @Nullable MemberConfig member, @Nullable String leader, Map<String, Object> details) {
        this.plan = plan;
        this.member = member;
        this.commands = member == null
                ? new MemberCommands(noun())
                : new MemberCommands(member, () -> MemberUrl.of(plan.catalogue(), plan.watched(), member.metrics()));
        this.leader = leader;
        this.details = details;
    }

    /** For example, "m0 on 10.0.0.1". A pod, or a member that is named after its host, has only its name. */
    public static String nameWithHost(MemberConfig member) {
        return member.name() + new MemberCommands(member).onHost();
    }

    /** The text between the placeholders. */
    public static Stream<String> literals(String template) {
        return PLACEHOLDER.splitAsStream(template);
    }

    /** Whether the name is a placeholder of remedies in every profile. */
    private static boolean isPlaceholder(String name) {
        return VALUES.contains(name)
                || CLAUSES.contains(name)
                || Stream.of(DETAIL, PARAMETER, "log:", "metric:").anyMatch(name::startsWith);
    }

    /** Reads a template and rejects unknown placeholders. */
    public static String read(ProfileNode node, Set<String> limits) {
        String template = node.text().strip();
        PLACEHOLDER.matcher(template).results().map(match -> match.group(1)).forEach(name -> {
            if (!isPlaceholder(name)
                    && !name.startsWith(ConditionText.TERM)
                    && Limit.ofKey(name) == null
                    && !limits.contains(name)) {
                throw node.unknown(
                        "placeholder",
                        name,
                        Stream.concat(VALUES.stream(), CLAUSES.stream()).toList());
            }
        });
        return template;
    }

    /** Renders a template of the remedy with this key. */
    public String render(String key, String original) {
        boolean onEventBus =
                member == null ? EventBusAddress.isUsedBy(plan.cluster()) : EventBusAddress.of(member) != null;
        String template = onEventBus ? EventBusSteps.adapt(original) : original;
        if (template.indexOf('{') < 0) {
            return template;
        }
        String text = ASIDE.matcher(
                        commands.onHost().isEmpty() ? template.replace(MEMBER_ON_HOST, "{member}") : template)
                .replaceAll(aside -> clause(aside.group(1)) == null && value(key, aside.group(1)) == null
                        ? ""
                        : Matcher.quoteReplacement(aside.group()));
        return PLACEHOLDER.matcher(text).replaceAll(match -> Matcher.quoteReplacement(expand(key, text, match)));
    }

    private String expand(String key, String template, MatchResult match) {
        String name = match.group(1);
        String before = template.substring(0, match.start());
        String clause = clause(name);
        if (clause != null) {
            return continuing(before, clause);
        }
        String value = value(key, name);
        if (before.chars().filter(character -> character == '`').count() % 2 == 1) {
            return value == null
                    ? GeneralWording.argument(unqualified(name))
                    : ShellText.value(
                            before.substring(before.lastIndexOf('`') + 1),
                            name.equals("url") ? commands.urlArgument() : value);
        }
        return value == null ? continuing(before, describe(name, before)) : ShellText.prose(value);
    }

    /** Capitalises the phrase if it starts a sentence. */
    private static String continuing(String before, String phrase) {
        return before.isEmpty() || before.endsWith(". ")
                ? Character.toUpperCase(phrase.charAt(0)) + phrase.substring(1)
                : phrase;
    }

    private String describe(String name, String before) {
        String owner =
                before.substring(before.lastIndexOf(". ") + 1).contains("{member}") ? "its " : "the " + noun() + "'s ";
        return switch (name) {
            case "member" -> "the " + noun();
            case "host" -> owner + "host";
            case "url" -> "the configured URL";
            case "leader-name" -> "the " + plan.catalogue().term("leader");
            default -> GeneralWording.phrase(unqualified(name));
        };
    }

    private String noun() {
        return Objects.requireNonNull(plan.catalogue().term("member"));
    }

    private static String unqualified(String name) {
        return name.substring(name.indexOf('.') + 1);
    }

    private @Nullable String clause(String name) {
        String[] parts = name.split(":", 2);
        return switch (parts[0]) {
            case "restart" -> commands.restart();
            case "start" -> commands.start();
            case "process-state" -> commands.processState();
            case "exit-log" -> commands.exitLog();
            case "log-tail" -> commands.logTail(false);
            case "crash-log" -> commands.logTail(true);
            case "inspect" -> commands.inspect(plan.cluster().profile());
            case "certificate" -> commands.certificate();
            case "log" -> parts.length == 2 ? commands.log(parts[1]) : null;
            case "metric" -> parts.length == 2 ? commands.metric(parts[1]) : null;
            default -> null;
        };
    }

    private @Nullable String value(String key, String name) {
        if (name.startsWith(DETAIL)) {
            return lookUp(details, name.substring(DETAIL.length()));
        }
        if (name.startsWith(PARAMETER)) {
            return lookUp(plan.cluster().parameters().values(), name.substring(PARAMETER.length()));
        }
        return switch (name) {
            case "member" -> member == null ? null : member.name();
            case "host" -> member == null ? null : commands.host();
            case "url" -> member == null ? null : commands.url();
            case "profile" -> plan.cluster().profile();
            case "leader-name" -> leader;
            case "threshold" ->
                plan.catalogue().rule(key) == null ? lookUp(details, "limit") : format(plan.threshold(key));
            default -> plan.text().render("{" + name + "}", null);
        };
    }

    private static @Nullable String lookUp(Map<String, Object> values, String name) {
        Object value = values.get(name);
        return value == null ? null : format(value);
    }

    private static String format(Object value) {
        if (value instanceof Collection<?> items) {
            return items.stream().map(StepTemplate::format).collect(Collectors.joining(", "));
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
        return value instanceof Duration duration ? DurationText.format(duration) : value.toString();
    }
}
