package io.quorumwatch.state.picture;

import io.quorumwatch.state.link.Partitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Divides members into the groups that reach only each other. */
final class Components {

    private Components() {}

    /** The groups, largest first. {@code linked} takes the positions of two members. */
    static List<List<String>> ofLinks(List<String> members, BiPredicate<Integer, Integer> linked) {
        int[] labels = IntStream.range(0, members.size()).toArray();
        for (int i = 0; i < labels.length; i++) {
            for (int j = i + 1; j < labels.length; j++) {
                if (labels[i] != labels[j] && linked.test(i, j)) {
                    relabel(labels, labels[j], labels[i]);
                }
            }
        }
        return byLabel(members, labels);
    }

    private static void relabel(int[] labels, int from, int to) {
        for (int i = 0; i < labels.length; i++) {
            labels[i] = labels[i] == from ? to : labels[i];
        }
    }

    /**
     * Counts of links prove a split if they divide the members exactly into groups that are fully linked inside. They do not show who is in
     * which of two groups of the same size.
     */
    static Partitions ofCounts(List<String> members, int[] counts) {
        Map<Integer, Integer> membersBySize = new TreeMap<>(Comparator.reverseOrder());
        for (int count : counts) {
            membersBySize.merge(count + 1, 1, Integer::sum);
        }
        List<Integer> sizes = new ArrayList<>();
        for (Map.Entry<Integer, Integer> entry : membersBySize.entrySet()) {
            int size = entry.getKey();
            if (size < 1 || entry.getValue() % size != 0) {
                return Partitions.NONE;
            }
            sizes.addAll(Collections.nCopies(entry.getValue() / size, size));
        }
        if (sizes.size() < 2) {
            return Partitions.NONE;
        }
        int[] labels = IntStream.range(0, counts.length)
                .map(i -> counts[i] == 0 ? -1 - i : counts[i])
                .toArray();
        Partitions named = Partitions.of(byLabel(members, labels));
        return named.sizes().equals(sizes) ? named : new Partitions(sizes, List.of());
    }

    private static List<List<String>> byLabel(List<String> members, int[] labels) {
        Map<Integer, List<String>> groups = new LinkedHashMap<>();
        for (int i = 0; i < labels.length; i++) {
            groups.computeIfAbsent(labels[i], label -> new ArrayList<>()).add(members.get(i));
        }
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .toList();
    }
}
