package io.quorumwatch.config;

import io.quorumwatch.config.profile.ConfigVocabulary.ParameterType;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.config.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the watched system's own parameters and fills in what its profile assumes. */
final class ParametersReader {

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private static final String MIN_PARTICIPANTS = "min-participants";

    /** What counts members or clients is reckoned with as an int; no committee and no round is as large. */
    private static final Map<String, Long> MOST =
            Map.of(Parameters.COMMITTEE_SIZE, 1_000L, MIN_PARTICIPANTS, 1_000_000L);

    private static final List<String> SSL_MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

    private ParametersReader() {}

    static Parameters read(Section section, ProfileTerms terms) {
        Map<String, Object> values = new TreeMap<>(terms.defaults());
        new TreeMap<>(terms.parameters()).forEach((name, type) -> {
            Setting setting = section.find(name);
            Object value = setting == null ? null : value(setting, name, type);
            Duration max = terms.maxDurations().get(name);
            if (setting != null && max != null && value instanceof Duration duration && duration.compareTo(max) > 0) {
                setting.refuse("a duration of at most " + DurationText.format(max));
            } else if (value != null) {
                values.put(name, value);
            }
        });
        section.close();
        Parameters parameters = new Parameters(values);
        checkRounds(section, parameters);
        return parameters;
    }

    private static @Nullable Object value(Setting setting, String name, ParameterType type) {
        return switch (type) {
            case DURATION -> setting.duration(SHORTEST);
            case NUMBER -> {
                Long most = MOST.get(name);
                yield most == null
                        ? setting.wholeNumber(0, name.endsWith("-port") ? 65_535 : Long.MAX_VALUE)
                        : setting.wholeNumber(1, most);
            }
            case NUMBERS ->
                setting.items().stream()
                        .map(item -> item.wholeNumber(1, Long.MAX_VALUE))
                        .filter(Objects::nonNull)
                        .toList();
            case TIMES -> times(setting.section("{server-1: 2027-01-15T22:00:00Z}"));
            case TEXT, CLUSTER, STORE -> name.equals("postgres-sslmode") ? setting.oneOf(SSL_MODES) : setting.text();
        };
    }

    /** The times stay text, so that recordings and fleets can pass them on like any other parameter. */
    private static Map<String, String> times(Section section) {
        Map<String, String> times = new TreeMap<>();
        for (String member : section.keys()) {
            Setting setting = Objects.requireNonNull(section.find(member));
            String text = setting.characters();
            Instant time = text.matches("\\d{10}") ? Instant.ofEpochSecond(Long.parseLong(text)) : TimeText.parse(text);
            if (time == null) {
                setting.refuse("Unix seconds, or " + TimeText.ALLOWED);
            } else {
                times.put(member, time.toString());
            }
        }
        return Collections.unmodifiableMap(times);
    }

    /** A time for a misspelt member would never raise its alert. */
    static void checkMembers(Section section, Parameters parameters, List<MemberConfig> members) {
        List<String> names = members.stream().map(MemberConfig::name).toList();
        parameters.values().forEach((key, value) -> {
            if (value instanceof Map<?, ?> byMember) {
                Setting setting = Objects.requireNonNull(section.find(key));
                byMember.keySet().stream()
                        .map(String::valueOf)
                        .filter(name -> !names.contains(name))
                        .forEach(name -> setting.refuseKey(
                                "unknown member " + OneLine.quoted(name),
                                "names of this cluster's members",
                                NearestWord.of(name, names)));
            }
        });
    }

    /** Names that mean the same in every profile that has rounds; a profile without them never fails here. */
    private static void checkRounds(Section section, Parameters parameters) {
        Duration deadline = parameters.duration("round-deadline");
        Duration fold = parameters.duration("fold-deadline");
        if (deadline != null && fold != null && deadline.compareTo(fold) < 0) {
            refuse(
                    section,
                    "round-deadline",
                    "fold-deadline",
                    "round-deadline " + DurationText.format(deadline) + " is shorter than fold-deadline "
                            + DurationText.format(fold),
                    "a round-deadline of at least fold-deadline");
        }
        long least = parameters.number(MIN_PARTICIPANTS, 0);
        long expected = parameters.number("expected-clients", Long.MAX_VALUE);
        if (expected > 0 && expected < least) {
            refuse(
                    section,
                    "expected-clients",
                    MIN_PARTICIPANTS,
                    expected + " expected-clients, fewer than the " + least + " min-participants",
                    "at least min-participants clients, otherwise no round can start");
        }
    }

    private static void refuse(Section section, String key, String otherKey, String found, String allowed) {
        Setting setting = section.find(key);
        Setting other = section.find(otherKey);
        if (setting != null) {
            setting.refuse(found, allowed, null);
        } else if (other != null) {
            other.refuse(found, allowed, null);
        }
    }
}
