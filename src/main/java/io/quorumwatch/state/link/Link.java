package io.quorumwatch.state.link;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The link between two members, by their names. */
public record Link(String from, String to) {

    private static final String ARROW = "->";

    /** Reads the form that subjects and evidence use; null if it does not name a link. */
    public static @Nullable Link parse(@Nullable String name) {
        if (name == null || !name.contains(ARROW)) {
            return null;
        }
        String[] ends = name.split(ARROW, 2);
        return new Link(ends[0], ends[1]);
    }

    /** The form that subjects and evidence use. */
    public String name() {
        return from + ARROW + to;
    }

    public List<String> ends() {
        return List.of(from, to);
    }

    /** Whether both connect the same members, in either direction. */
    public boolean hasSameEnds(Link other) {
        return equals(other) || (from.equals(other.to) && to.equals(other.from));
    }
}
