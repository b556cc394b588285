package io.quorumwatch.lab;

import io.quorumwatch.lab.Fault.Target;
import io.quorumwatch.lab.Fault.Trait;
import io.quorumwatch.lab.score.Scorer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * One trial, as drawn from the seed.
 *
 * @param number unique in the run, from 1
 * @param seed chooses the members
 */
record Plan(int number, List<Fault> faults, int size, RestartTime restart, long seed) {

    /** When the lab asks for restart advice and follows an approval. */
    enum RestartTime {
        NEVER,
        DURING,
        AFTER
    }

    /**
     * Draws shuffled rounds of the kinds, or of all kinds if none is given. From the second round of all kinds on, a fault that can be
     * paired gets a second one on a follower. A kind such as {@code a+b} is a fixed pair.
     */
    static List<Plan> draw(List<Fault> known, List<String> kinds, int count, long seed) {
        Random random = new Random(seed);
        List<List<Fault>> round = round(known, kinds);
        List<Plan> plans = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            if (index % round.size() == 0) {
                Collections.shuffle(round, random);
            }
            List<Fault> faults = round.get(index % round.size());
            Fault first = faults.get(0);
            if (kinds.isEmpty() && index >= round.size() && first.is(Trait.PAIRS)) {
                List<Fault> partners =
                        known.stream().filter(second -> pairs(first, second)).toList();
                faults = List.of(first, partners.get(random.nextInt(partners.size())));
            }
            int size = random.nextInt(faults.size() == 1 ? 5 : 2) == 0 ? 5 : 3;
            size = first.is(Trait.TWO_MEMBERS) ? 2 : size;
            RestartTime restart = RestartTime.values()[random.nextInt(RestartTime.values().length)];
            plans.add(new Plan(index + 1, faults, size, restart, random.nextLong()));
        }
        return plans;
    }

    /** Draws different pairs of faults, as many as there are at most. Half of the clusters have five members, if the system allows that. */
    static List<Plan> pairs(List<Fault> known, int count, int maxSize, long seed) {
        Random random = new Random(seed);
        List<List<Fault>> pairs = known.stream()
                .flatMap(first -> known.stream()
                        .filter(second -> canFollow(first, second))
                        .map(second -> List.of(first, second)))
                .collect(Collectors.toList());
        Collections.shuffle(pairs, random);
        List<Plan> plans = new ArrayList<>();
        for (List<Fault> pair : pairs.subList(0, Math.min(count, pairs.size()))) {
            int size = random.nextBoolean() ? maxSize : 3;
            plans.add(new Plan(plans.size() + 1, pair, size, RestartTime.NEVER, random.nextLong()));
        }
        return plans;
    }

    /** Each of the kinds, or each known fault, once. Restart advice is tested while the fault is present. */
    static List<Plan> fixed(List<Fault> known, List<String> kinds, long seed) {
        Random random = new Random(seed);
        List<Plan> plans = new ArrayList<>();
        for (List<Fault> faults : round(known, kinds)) {
            boolean spares = faults.get(0).target() != Target.ALL
                    && !faults.get(0).is(Trait.MATRIX)
                    && !faults.get(0).kind().equals(Scenarios.LEADER_TRANSFER);
            int size = faults.get(0).is(Trait.TWO_MEMBERS) ? 2 : 3;
            plans.add(new Plan(
                    plans.size() + 1,
                    faults,
                    size,
                    spares ? RestartTime.DURING : RestartTime.NEVER,
                    random.nextLong()));
        }
        return plans;
    }

    /** Each of the kinds, or each known fault, once. Rejects an unknown kind. */
    static List<List<Fault>> round(List<Fault> known, List<String> kinds) {
        return kinds.isEmpty()
                ? known.stream().map(List::of).collect(Collectors.toList())
                : kinds.stream().map(kind -> parse(kind, known)).collect(Collectors.toList());
    }

    /** The name of the cluster and of the trial's directory. */
    String name() {
        return "%03d-%s".formatted(number, faults.stream().map(Fault::kind).collect(Collectors.joining(".")));
    }

    boolean has(Trait trait) {
        return faults.stream().anyMatch(fault -> fault.is(trait));
    }

    boolean isPair() {
        return faults.size() == 2;
    }

    /** The pairs that can be asked for are more than those that a seeded round draws: a crash loop can come first, and the leader second. */
    private static boolean canFollow(Fault first, Fault second) {
        return (first.is(Trait.PAIRS) || first.kind().equals(Scorer.CRASH_LOOP))
                && second.is(Trait.PAIRS)
                && (first.target() == Target.FOLLOWER || second.target() == Target.FOLLOWER);
    }

    private static boolean pairs(Fault first, Fault second) {
        return first.is(Trait.PAIRS) && second.is(Trait.PAIRS) && second.target() == Target.FOLLOWER;
    }

    private static List<Fault> parse(String text, List<Fault> known) {
        List<Fault> faults = Arrays.stream(text.split("\\+", -1))
                .map(kind -> known.stream()
                        .filter(fault -> fault.kind().equals(kind))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("unknown kind '" + kind + "'; available: "
                                + known.stream().map(Fault::kind).collect(Collectors.joining(", ")))))
                .toList();
        if (faults.size() > 2 || (faults.size() == 2 && !canFollow(faults.get(0), faults.get(1)))) {
            throw new IllegalArgumentException("cannot combine " + text
                    + ": a pair is two faults of one member each, and at most one of the leader");
        }
        return faults;
    }
}
