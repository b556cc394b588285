package io.quorumwatch.catalogue;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nouns that a system's operators use, by generic term.
 *
 * @hidden
 */
public record Terminology(Map<String, String> nouns) {

    /** The nouns of a profile that defines none. */
    public static final Terminology DEFAULT = new Terminology(Map.of(
            "cluster",
            "cluster",
            "member",
            "member",
            "leader",
            "leader",
            "follower",
            "follower",
            "link",
            "peer connection",
            "index",
            "commit index"));

    public Terminology {
        nouns = Map.copyOf(nouns);
    }

    /** Translates a term and keeps its form: {@code link}, {@code links} or {@code Link}. Null if the term is unknown. */
    public @Nullable String translate(String term) {
        String key = term.toLowerCase(Locale.ROOT);
        String noun = nouns.get(key);
        if (noun == null && key.endsWith("s")) {
            String singular = nouns.get(key.substring(0, key.length() - 1));
            noun = singular == null ? null : plural(singular);
        }
        return noun == null || key.equals(term) ? noun : Character.toUpperCase(noun.charAt(0)) + noun.substring(1);
    }

    private static String plural(String noun) {
        if (noun.matches(".*[^aeiou]y") && !noun.endsWith("standby")) {
            return noun.substring(0, noun.length() - 1) + "ies";
        }
        return noun + (Stream.of("s", "x", "ch", "sh").anyMatch(noun::endsWith) ? "es" : "s");
    }
}
