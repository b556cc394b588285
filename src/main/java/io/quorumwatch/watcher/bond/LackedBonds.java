package io.quorumwatch.watcher.bond;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which bonds are missing where each member merely says how many it lacks. Pure.
 *
 * <p>Who lacks none is out of the question, and who lacks as many as there are others left lacks the bond to each of them; with both taken
 * away the same is asked of the rest. Where nobody is either, more than one set of bonds fits the numbers, and none is proven.
 */
final class LackedBonds {

    /** A bond between two members, by their numbers. */
    record Bond(int one, int other) {}

    private LackedBonds() {}

    /** The only bonds that can be missing when these are the numbers; empty when there is none or more than one possibility. */
    static List<Bond> of(int[] lacks) {
        int[] left = lacks.clone();
        List<Integer> members = new ArrayList<>();
        for (int member = 0; member < left.length; member++) {
            members.add(member);
        }
        List<Bond> missing = new ArrayList<>();
        while (!members.isEmpty()) {
            Integer next = decided(members, left);
            if (next == null) {
                return List.of();
            }
            members.remove(next);
            if (left[next] > 0) {
                for (int other : members) {
                    left[other]--;
                    missing.add(new Bond(Math.min(next, other), Math.max(next, other)));
                }
            }
        }
        return missing;
    }

    /** The first of the members of whom the number says it all; null when there is none. */
    private static @Nullable Integer decided(List<Integer> members, int[] lacks) {
        for (Integer member : members) {
            if (lacks[member] == 0 || lacks[member] == members.size() - 1) {
                return member;
            }
        }
        return null;
    }
}
