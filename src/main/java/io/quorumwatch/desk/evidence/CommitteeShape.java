package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shape that a committee's bonds form, as the judge of {@code partition} tells it in its evidence.
 *
 * @param known whether it can be told at present
 * @param fragments the parts that are connected in themselves: their members where those are known, else their sizes; null when all are
 *     one
 * @param missingEdges the links that are missing between two members that answer, {@code a->b}
 */
public record CommitteeShape(boolean known, @Nullable String fragments, List<String> missingEdges) {

    /**
     * @param partition what the judge says last; null when it has said nothing
     */
    public static CommitteeShape of(@Nullable Verdict partition) {
        if (partition == null) {
            return new CommitteeShape(false, null, List.of());
        }
        List<String> edges = partition.texts("missing_edges");
        return new CommitteeShape(partition.state() != VerdictState.UNKNOWN, fragments(partition.evidence()), edges);
    }

    private static @Nullable String fragments(Map<String, Object> evidence) {
        return evidence.get("fragment_members") instanceof Collection<?> fragments
                ? fragments.stream().map(CommitteeShape::names).collect(Collectors.joining(" | "))
                : (String) evidence.get("fragments");
    }

    private static String names(Object members) {
        return members instanceof Collection<?> each
                ? Fact.list(each.stream().map(Objects::toString).toList())
                : members.toString();
    }

    /**
     * The shape as of what the judge says next. A member that merely counts its bonds may count some that are none, so that no shape fits
     * all counts: while something is missing still, the last one that could be told stands.
     */
    public CommitteeShape next(Verdict partition) {
        CommitteeShape next = of(partition);
        boolean tells = next.fragments != null || !next.missingEdges.isEmpty();
        return tells || !StandingVerdicts.stands(partition) ? next : this;
    }

    /** Who is in which part; empty where only the sizes are known, or there is one part. */
    public List<List<String>> parts() {
        return fragments == null || fragments.startsWith("[")
                ? List.of()
                : Stream.of(fragments.split(" \\| ", -1))
                        .map(names -> List.of(names.split(", ", -1)))
                        .toList();
    }

    /**
     * Into how many parts the bonds divide the committee without these members, each of whom has no bond; 1 where nobody else is apart.
     *
     * @param alone their names
     */
    public int partsWithout(Collection<String> alone) {
        if (fragments == null) {
            return 1;
        }
        if (fragments.startsWith("[")) {
            // Only the sizes are known, and each of them is a part by itself.
            List<String> sizes = sizes(fragments);
            int singles = Collections.frequency(sizes, "1");
            return sizes.size() - singles + Math.max(0, singles - alone.size());
        }
        return (int) parts().stream().filter(names -> !alone.containsAll(names)).count();
    }

    /** The only member that is apart from the others, which are connected; null if there is no such member, or its name is not known. */
    public @Nullable String cutOff() {
        List<List<String>> parts = parts();
        List<List<String>> alone =
                parts.stream().filter(part -> part.size() == 1).toList();
        return parts.size() == 2 && alone.size() == 1 ? alone.get(0).get(0) : null;
    }

    /** The most voters in one part; 0 if no parts are known. Where only sizes are known, every member counts as a voter. */
    public long largestPart(Collection<String> voters) {
        if (fragments != null && fragments.startsWith("[")) {
            return sizes(fragments).stream().mapToLong(Long::parseLong).max().orElse(0);
        }
        return parts().stream()
                .mapToLong(part -> part.stream().filter(voters::contains).count())
                .max()
                .orElse(0);
    }

    private static List<String> sizes(String fragments) {
        return List.of(fragments.replaceAll("[\\[\\] ]", "").split(",", -1));
    }

    /** Whether more is amiss than one link. */
    public boolean missesMoreThanOneLink() {
        return fragments != null || missingEdges.size() > 1;
    }
}
