package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.state.Link;
import io.quorumwatch.state.Partitions;
import io.quorumwatch.state.picture.LinkGraph;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the members of a consensus group are connected, by the picture.
 *
 * @param known whether the condition can be evaluated at present
 * @param missingLinks the links that are down between two responding members
 */
public record CommitteeShape(boolean known, List<Link> missingLinks, Partitions partitions) {

    /**
     * Reads the forms that {@link #fragments} and {@link #missingEdges} return.
     *
     * @deprecated use the constructor with typed links and partitions
     */
    @Deprecated
    public CommitteeShape(boolean known, @Nullable String fragments, List<String> missingEdges) {
        this(known, links(missingEdges), parse(fragments));
    }

    /**
     * The shape in the evidence of a verdict on {@code partition}.
     *
     * @deprecated use {@link CaseFile#shape()}
     */
    @Deprecated
    public static CommitteeShape of(@Nullable Verdict partition) {
        if (partition == null) {
            return new CommitteeShape(false, List.of(), Partitions.NONE);
        }
        Partitions partitions = partition.evidence().get("fragment_members") instanceof Collection<?> groups
                        && !groups.isEmpty()
                ? Partitions.of(groups.stream().map(CommitteeShape::names).toList())
                : parse(partition.text("fragments"));
        return new CommitteeShape(
                partition.state() != VerdictState.UNKNOWN, links(partition.texts("missing_edges")), partitions);
    }

    private static List<Link> links(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(Link.parse(name)))
                .toList();
    }

    private static List<String> names(Object group) {
        return group instanceof Collection<?> members
                ? members.stream().map(Objects::toString).toList()
                : List.of(group.toString());
    }

    /** Verdicts and journals store sizes as {@code [2, 1]}. */
    private static Partitions parse(@Nullable String fragments) {
        if (fragments == null) {
            return Partitions.NONE;
        }
        if (fragments.matches("\\[\\d+(, ?\\d+)*]")) {
            String[] sizes = fragments.substring(1, fragments.length() - 1).split(", ?", -1);
            return new Partitions(Stream.of(sizes).map(Integer::valueOf).toList(), List.of());
        }
        return Partitions.of(Stream.of(fragments.split(" \\| ", -1))
                .map(group -> List.of(group.split(", ", -1)))
                .toList());
    }

    /**
     * The shape in the next graph. A member that only counts its links may count dead ones, so that no shape fits all counts. The last
     * known shape is then kept while {@code partition} is active.
     */
    CommitteeShape next(LinkGraph links, boolean known, boolean active) {
        CommitteeShape next = new CommitteeShape(known, links.missing(), links.partitions());
        return next.isSplit() || !next.missingLinks.isEmpty() || !active ? next : this;
    }

    /**
     * The shape after the next verdict.
     *
     * @deprecated use {@link CaseFile#shape()}
     */
    @Deprecated
    public CommitteeShape next(Verdict partition) {
        CommitteeShape next = of(partition);
        return next.isSplit() || !next.missingLinks.isEmpty() || !StandingVerdicts.stands(partition) ? next : this;
    }

    public boolean isSplit() {
        return partitions.isSplit();
    }

    /** The partitions for display; null if the group is not split. */
    public @Nullable String fragments() {
        return isSplit() ? partitions.describe() : null;
    }

    /** The names of the missing links. */
    public List<String> missingEdges() {
        return missingLinks.stream().map(Link::name).toList();
    }

    /** The members of each partition; empty if only the sizes are known, or the group is not split. */
    public List<List<String>> parts() {
        return partitions.members();
    }

    /** The number of partitions without these members, none of which has a link; 1 if the group is not split. */
    public int partsWithout(Collection<String> alone) {
        if (!isSplit()) {
            return 1;
        }
        if (parts().isEmpty()) {
            int singles = Collections.frequency(partitions.sizes(), 1);
            return partitions.sizes().size() - Math.min(singles, alone.size());
        }
        return (int) parts().stream().filter(names -> !alone.containsAll(names)).count();
    }

    /** The only member that is apart from the others, which are connected; null if there is no such member, or its name is not known. */
    public @Nullable String cutOff() {
        List<List<String>> alone =
                parts().stream().filter(part -> part.size() == 1).toList();
        return parts().size() == 2 && alone.size() == 1 ? alone.get(0).get(0) : null;
    }

    /** The most voters in one part; 0 if no parts are known. Where only sizes are known, every member counts as a voter. */
    public long largestPart(Collection<String> voters) {
        if (parts().isEmpty()) {
            return partitions.sizes().stream().mapToInt(Integer::intValue).max().orElse(0);
        }
        return parts().stream()
                .mapToLong(part -> part.stream().filter(voters::contains).count())
                .max()
                .orElse(0);
    }

    public boolean missesMoreThanOneLink() {
        return isSplit() || missingLinks.size() > 1;
    }
}
