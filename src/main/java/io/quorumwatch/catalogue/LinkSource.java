package io.quorumwatch.catalogue;

/**
 * Internal: how the agent knows the links of a system.
 *
 * @hidden
 */
public enum LinkSource {
    /** The members report their connections to their peers. */
    REPORTED,
    /** Two members count as linked while they follow the same leader. A lost link then says nothing about the network. */
    DERIVED;

    public static LinkSource of(Catalogue catalogue) {
        return Declarations.of(catalogue).links();
    }
}
