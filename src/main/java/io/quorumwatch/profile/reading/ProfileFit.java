package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.definition.IdentityRule;
import io.quorumwatch.profile.definition.JsonSource;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides from a profile's own sources whether a successful scrape is of its system. */
public final class ProfileFit {

    /** Systems of one family share their operator APIs, but each reports its own role in its own way. */
    private static final List<Signal> ROLE = List.of(Signal.LEADS, Signal.HEARS_LEADER, Signal.IN_GROUP);

    /** Client libraries export these for any system. */
    private static final Pattern COMMON_METRIC = Pattern.compile("(process|go|jvm)_.*");

    private ProfileFit() {}

    /** Whether the scrape has a metric or field that identifies the system. A status code or a {@code missing} default proves nothing. */
    public static boolean isProven(Profile profile, Look scrape) {
        PageIndex metrics = PageIndex.of(scrape.page(), null);
        return markers(profile).stream().anyMatch(name -> {
            JsonSource source = profile.json().sources().get(name);
            if (source == null) {
                return !metrics.samples(name).isEmpty();
            }
            return scrape.failure() == null && source.findsField(scrape.responses());
        });
    }

    /** Whether the profile reads something that identifies its system, and the scrape has none of it. */
    public static boolean isDisproven(Profile profile, Look scrape) {
        return !markers(profile).isEmpty() && !isProven(profile, scrape);
    }

    /** The inputs of the member's role and id; all inputs if the profile reads neither. */
    private static List<String> markers(Profile profile) {
        Stream<String> role = Stream.of(profile.signals(), profile.groupSignals())
                .flatMap(section -> ROLE.stream().flatMap(signal -> section.getOrDefault(signal, List.of()).stream()))
                .flatMap(source -> source.families().stream());
        Stream<String> id = Stream.ofNullable(profile.identity())
                .flatMap(rule -> rule.places().stream())
                .map(IdentityRule.Place::family);
        List<String> markers = specific(profile, Stream.concat(role, id));
        return markers.isEmpty()
                ? specific(
                        profile, Stream.concat(profile.families().stream(), profile.json().sources().keySet().stream()))
                : markers;
    }

    private static List<String> specific(Profile profile, Stream<String> names) {
        return names.filter(name -> {
                    JsonSource source = profile.json().sources().get(name);
                    return source == null ? !COMMON_METRIC.matcher(name).matches() : source.readsField();
                })
                .toList();
    }
}
