package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A question that a profile declares about its clusters.
 *
 * @param conditions those that must be evaluated and false for a yes
 * @param also further conditions, which count only while they fire
 * @param atLeast the answer is no while a value is below its minimum, which is a number or another value
 * @param otherwise the reason for that no; null to name the value
 * @param given the key of an earlier question, without whose positive answer this one cannot be yes
 * @param figures templates, each of which is shown while all its values are known
 * @param withoutFigures what is needed while no figure is known; null if a yes needs none
 * @param gaps the parts of its subject that may not be watched
 * @hidden
 */
public record Question(
        String key,
        String ask,
        Proof proof,
        List<String> conditions,
        List<String> also,
        Map<String, String> atLeast,
        @Nullable String otherwise,
        @Nullable String given,
        List<String> figures,
        @Nullable String withoutFigures,
        List<Gap> gaps) {

    /** While a member's signal is above 0, a part of the subject is not checked. In the texts, {@code {value}} is that signal. */
    public record Gap(String signal, String reason, String remedy) {}

    /** A value's name in a figure, after an optional format. */
    public static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:([^{}:]*):)?([^{}]*)}");

    /** What the cluster's state must show for a yes. */
    public enum Proof implements Word {
        NONE,
        SERVICE,
        ROUNDS,
        LEADER,
        MEMBERS
    }

    /** The values that the agent computes for any profile. They are text, except for {@link #isNumber}. */
    public enum Computed implements Word {
        LEADER,
        MEMBERS_SERVING,
        LINKS,
        TOLERANCE,
        LAG,
        ROUND_AGE,
        ROUND_INTERVAL,
        ROUND_PARTICIPANTS,
        BACKUP_AGE;

        private static final Map<String, Computed> BY_NAME =
                Stream.of(values()).collect(Collectors.toMap(Computed::word, each -> each));

        public static @Nullable Computed named(String name) {
            return BY_NAME.get(name);
        }

        public boolean isNumber() {
            return this != LEADER && this != MEMBERS_SERVING && this != LINKS && this != TOLERANCE;
        }

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The questions of a profile, inherited ones first. */
    public static List<Question> of(Catalogue catalogue) {
        return Declarations.of(catalogue).questions();
    }

    /** The names of the profile's own signals, rules and parameters in its figures. */
    public Stream<String> ownValues() {
        return figures.stream()
                .flatMap(figure -> PLACEHOLDER.matcher(figure).results())
                .map(match -> match.group(2))
                .filter(name -> Computed.named(name) == null);
    }

    /** Whether one of its figures has this value. */
    public boolean shows(Computed value) {
        return figures.stream()
                .flatMap(figure -> PLACEHOLDER.matcher(figure).results())
                .anyMatch(match -> match.group(2).equals(value.word()));
    }
}
