package io.quorumwatch.state.link;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The groups of members that reach only each other.
 *
 * @param sizes the size of each group; empty if the cluster is not split
 * @param members the names in each group; empty if the members only count their links
 */
public record Partitions(List<Integer> sizes, List<List<String>> members) {

    public static final Partitions NONE = new Partitions(List.of(), List.of());

    public Partitions {
        sizes = List.copyOf(sizes);
        members = members.stream().map(List::copyOf).toList();
    }

    public static Partitions of(List<List<String>> members) {
        return new Partitions(members.stream().map(List::size).toList(), members);
    }

    public boolean isSplit() {
        return !sizes.isEmpty();
    }

    /** Whether the ends of the link are known to be in different groups. */
    public boolean separates(Link link) {
        return members.stream()
                        .filter(group -> !Collections.disjoint(group, link.ends()))
                        .count()
                > 1;
    }

    /** The groups as messages show them. */
    public String describe() {
        return members.isEmpty()
                ? sizes.toString()
                : members.stream().map(group -> String.join(", ", group)).collect(Collectors.joining(" | "));
    }
}
