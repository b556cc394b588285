package io.quorumwatch.profile.definition;

import java.util.List;

/**
 * A signal that a profile defines in addition to the built-in ones.
 *
 * @param sources where to read it, preferred first
 * @param groupOnly whether only members with an {@code in-group} role have it
 */
public record NamedSignal(String name, List<Source> sources, boolean groupOnly) {

    public NamedSignal {
        sources = List.copyOf(sources);
    }
}
