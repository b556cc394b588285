package io.quorumwatch.watcher.registered;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Hold;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WorsenedByRestart;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.custom.WatcherOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validated {@link WatcherOptions}: the condition's entry in the catalogue, and when its watcher is called. */
public record Declaration(CatalogueEntry entry, Duration interval, Duration timeout) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,63}");

    /** As in a profile, a shell variable or a Go template is not a placeholder. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<![$%{])\\{([a-z][a-z0-9_.-]*)}");

    private static final Set<String> RESERVED_COMPONENTS = Set.of("service", "members");
    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration DAY = Duration.ofDays(1);
    private static final int MAX_SUMMARY_LENGTH = 200;
    private static final int MAX_STEP_LENGTH = 1000;

    /** Its verdicts carry the concern {@code watcher}, because released agents and subscribers reject a concern that they do not know. */
    private record RegisteredCondition(String key, String component, Severity loudest, Hold pending)
            implements ConditionSpec {

        @Override
        public Concern concern() {
            return Concern.WATCHER;
        }

        @Override
        public boolean isRegistered() {
            return true;
        }

        @Override
        public Audience audience() {
            return Audience.ON_CALL;
        }

        @Override
        public String runbook() {
            return component;
        }

        @Override
        public @Nullable Hold warning() {
            return loudest.pages() ? null : pending;
        }

        @Override
        public @Nullable Hold page() {
            return loudest.pages() ? pending : null;
        }
    }

    /** Throws an {@link IllegalArgumentException} that names the setter to correct. */
    public static Declaration of(WatcherOptions options) {
        try {
            return new Declaration(
                    entry(options),
                    duration("setInterval", options.getInterval(), SHORTEST, DAY),
                    duration("setTimeout", options.getTimeout(), SHORTEST, Duration.ofMinutes(1)));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "watcher '" + options.getCondition() + "': " + invalid.getMessage(), invalid);
        }
    }

    String key() {
        return entry.spec().key();
    }

    /** Whether the profile uses the condition's name for a condition, a limit, a cause or a remedy. */
    boolean clashesWith(Catalogue profile) {
        Runbook runbook = Runbook.of(profile);
        return profile.condition(key()) != null
                || Limit.ofKey(key()) != null
                || profile.declaredLimits().contains(key())
                || runbook.cause(key()) != null
                || runbook.remedies().containsKey(key());
    }

    private static CatalogueEntry entry(WatcherOptions options) {
        ConditionSpec condition = new RegisteredCondition(
                name("the condition", options.getCondition()),
                component(options.getConcern()),
                severity(options.getSeverity()),
                new Hold(duration("setPendingPeriod", options.getPendingPeriod(), Duration.ZERO, DAY), 0));
        return new CatalogueEntry(
                condition,
                options.isOutage() ? Availability.NOT_READY : Availability.AFFECTED,
                text("setSummary", options.getSummary(), MAX_SUMMARY_LENGTH, List.of("cluster")),
                "",
                text("setStep", options.getStep(), MAX_STEP_LENGTH, List.of("cluster", "leader-name", "detail.NAME")),
                null,
                List.of(),
                List.of(),
                null,
                false,
                options.isBlocksRestarts() ? WorsenedByRestart.ANY : WorsenedByRestart.NONE);
    }

    private static String name(String what, @Nullable String name) {
        if (name == null || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(what
                    + " needs a name of up to 64 lower-case letters, digits and hyphens that starts with a letter");
        }
        return name;
    }

    private static String component(String concern) {
        if (RESERVED_COMPONENTS.contains(name("setConcern", concern))
                || Arrays.stream(Concern.values()).anyMatch(each -> each.word().equals(concern))) {
            throw new IllegalArgumentException(
                    "the concern '" + concern + "' is built in; choose another with setConcern");
        }
        return concern;
    }

    private static Severity severity(@Nullable Severity severity) {
        if (severity == null || severity == Severity.INFO) {
            throw new IllegalArgumentException("setSeverity needs WARNING, PAGE or CRITICAL");
        }
        return severity;
    }

    private static Duration duration(String setter, @Nullable Duration value, Duration least, Duration most) {
        if (value == null || value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(setter + " needs a duration from " + DurationText.format(least) + " to "
                    + DurationText.format(most));
        }
        return value;
    }

    /** Joins the lines, so that a text block works too. */
    private static String text(String setter, @Nullable String text, int maxLength, List<String> placeholders) {
        String line = text == null ? "" : text.strip().replaceAll("\\s*[\\t\\v]\\s*", " ");
        if (line.isEmpty() || line.length() > maxLength) {
            throw new IllegalArgumentException(setter + " needs a text of 1 to " + maxLength + " characters");
        }
        for (String name :
                PLACEHOLDER.matcher(line).results().map(match -> match.group(1)).toList()) {
            if (!placeholders.contains(name.replaceFirst("^detail\\..+", "detail.NAME"))) {
                throw new IllegalArgumentException(
                        setter + " has the unknown placeholder {" + name + "}; expected one of " + placeholders);
            }
        }
        return line;
    }
}
