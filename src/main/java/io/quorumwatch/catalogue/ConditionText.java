package io.quorumwatch.catalogue;

import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Renders the texts of conditions for one cluster, with its configured thresholds and its system's terms.
 *
 * @hidden
 */
public final class ConditionText {

    /** The prefix of a terminology placeholder, as in <code>{term:link}</code>. */
    public static final String TERM = "term:";

    /** A shell variable or a Go template in a suggested command is not a placeholder. Matching the brace first is faster. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?<![$%{]\\{)((?:term:[A-Z]?)?[a-z][a-z0-9_-]*)}");

    /** Limits that are computed from a cluster's parameters. */
    private static final Map<String, String> FORMULAS = Map.of(
            "round-stall-limit",
            "3 × round-period + round-deadline",
            "round-slow-limit",
            "round-period + fold-deadline");

    /** What the conditions about links state where the members do not report them. */
    private static final Map<String, String> OF_DERIVED_LINKS = Map.of(
            "partition", "not all {term:members} follow one {term:leader}",
            "bond-missing", "a {term:member} shares no {term:leader} with one of its peers",
            "bond-flapping", "a {term:member} or one of its peers has lost the {term:leader} repeatedly");

    private final WatchPlan plan;

    ConditionText(WatchPlan plan) {
        this.plan = plan;
    }

    /** A one-line summary; the key itself if the profile does not have the condition. */
    public String summary(String key, @Nullable String subject) {
        return Objects.requireNonNullElse(text(key, subject, this::summaryOf), key);
    }

    /** What is true while the condition fires, in full sentences; empty if the profile does not have the condition. */
    public String description(String key, @Nullable String subject) {
        return Objects.requireNonNullElse(text(key, subject, CatalogueEntry::description), "");
    }

    /** The {@code remedy} of the condition or rule, or null. */
    public @Nullable String remedy(String key, @Nullable String subject) {
        return text(key, subject, CatalogueEntry::remedy);
    }

    /** The profile's advice on supplying the condition's missing input, or null. */
    public @Nullable String blindSpot(String key, @Nullable String subject) {
        return text(key, subject, CatalogueEntry::blindSpot);
    }

    /** Fills in the placeholders of any template. Unknown placeholders stay as they are. */
    public String render(String template, @Nullable String subject) {
        return fill(template, name -> resolve(name, subject));
    }

    /** The names of the placeholders in a template, in order. */
    public static List<String> placeholders(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Renders a template with the default limits and terms. */
    static String withDefaults(String template) {
        return fill(template, name -> {
            Limit limit = Limit.ofKey(name);
            if (limit != null) {
                return limit.words();
            }
            return name.startsWith(TERM)
                    ? Terminology.DEFAULT.translate(name.substring(TERM.length()))
                    : FORMULAS.get(name);
        });
    }

    private String summaryOf(CatalogueEntry entry) {
        String key = entry.spec().key();
        String derived = OF_DERIVED_LINKS.get(key);
        return derived != null
                        && LinkSource.of(plan.catalogue()) == LinkSource.DERIVED
                        && entry.summary().equals(Catalogue.DEFAULT.entry(key).summary())
                ? derived
                : entry.summary();
    }

    private @Nullable String text(
            String key, @Nullable String subject, Function<CatalogueEntry, @Nullable String> field) {
        String template = plan.condition(key) == null
                ? null
                : field.apply(plan.catalogue().entry(key));
        if (template == null) {
            return null;
        }
        ThresholdRule rule = plan.catalogue().rule(key);
        return fill(template, name -> {
            boolean isThreshold = rule != null
                    && (name.equals("threshold")
                            || name.equals(rule.comparison().limit()));
            return isThreshold ? format(name, plan.threshold(key)) : resolve(name, subject);
        });
    }

    private @Nullable String resolve(String name, @Nullable String subject) {
        Catalogue catalogue = plan.catalogue();
        if (name.startsWith(TERM)) {
            return catalogue.term(name.substring(TERM.length()));
        }
        return switch (name) {
            case "round-stall-limit" -> computed(name, plan.terms().roundStallLimit());
            case "round-slow-limit" ->
                computed(name, plan.terms().roundPeriod().plus(plan.terms().foldDeadline()));
            case "cluster" -> plan.watched();
            case "member" -> subject != null ? subject : "the " + catalogue.term("member");
            case "host" -> subject != null ? host(subject) : "the " + catalogue.term("member") + "'s host";
            default ->
                Limit.ofKey(name) != null || catalogue.declaredLimits().contains(name)
                        ? format(name, plan.limit(name))
                        : null;
        };
    }

    private static @Nullable String computed(String name, Duration value) {
        return value.isZero() ? FORMULAS.get(name) : DurationText.format(value) + " (" + FORMULAS.get(name) + ")";
    }

    private String host(String subject) {
        for (MemberConfig member : plan.members()) {
            URI address = member.metrics();
            String host = address == null ? null : UrlHost.host(address);
            if (member.name().equals(subject) && host != null) {
                return host;
            }
        }
        return "the host of " + subject;
    }

    private static String format(String name, double value) {
        Limit limit = Limit.ofKey(name);
        return limit != null ? limit.format(value) : Limit.plain(value);
    }

    private static String fill(String template, Function<String, @Nullable String> values) {
        if (template.indexOf('{') < 0) {
            return template;
        }
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(
                        Objects.requireNonNullElse(values.apply(match.group(1)), match.group())));
    }
}
