package io.quorumwatch.desk.evidence;

import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.link.Partitions;
import io.quorumwatch.state.picture.LinkGraph;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the members of a consensus group are connected, by the picture.
 *
 * @param known whether the condition can be evaluated at present
 * @param missingLinks the links that are down between two responding members
 * @hidden
 */
public record CommitteeShape(boolean known, List<Link> missingLinks, Partitions partitions) {

    /**
     * The shape in the next graph. A member that only counts its links may count dead ones, so that no shape fits all counts. The last
     * known shape is then kept while {@code partition} is active.
     */
    CommitteeShape next(LinkGraph links, boolean known, boolean active) {
        CommitteeShape next = new CommitteeShape(known, links.missing(), links.partitions());
        return next.isSplit() || !next.missingLinks.isEmpty() || !active ? next : this;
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
