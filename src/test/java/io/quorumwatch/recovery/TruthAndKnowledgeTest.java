package io.quorumwatch.recovery;

import static io.quorumwatch.recovery.LossyCluster.POSITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Word;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Crosses who has which data with what the agent knows. The operator never lies, and does only what a refusal says. */
class TruthAndKnowledgeTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2", "m3", "m4");
    private static final int MAJORITY = 3;
    private static final int MAX_REQUESTS = 8;

    enum Knowledge {
        FRESH,
        OUTDATED,
        NONE
    }

    static Stream<Arguments> cases() {
        return Stream.of("etcd", "consul", "vault", "zookeeper", "patroni")
                .flatMap(profile -> Stream.of(Knowledge.values()).map(knowledge -> Arguments.of(profile, knowledge)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everyRefusalLeadsToAPlanThatKeepsTheNewestCopy(String profile, Knowledge knowledge) {
        Set<Word> reasons = new HashSet<>();
        Seeds.first(30).forEach(seed -> {
            Outage outage = new Outage(profile, knowledge, seed);
            outage.assertKeepsTheNewestCopy(outage.followRefusals());
            reasons.addAll(outage.reasons);
        });
        assertThat(reasons)
                .contains(Refusal.UNDECLARED, Refusal.MAY_HOLD_DATA)
                .containsAnyOf(Loss.LOST_MAJORITY, Loss.LOST_PRIMARY);
    }

    /** The loss of the leader and of some other members, and the operator's requests. */
    private static final class Outage {

        private final String profile;
        private final int seed;
        private final Random random;
        private final LossyCluster cluster;
        private final Map<String, Long> copies = new TreeMap<>();
        private final List<String> lost = new ArrayList<>();
        private final List<String> intact = new ArrayList<>();
        private final List<Word> reasons = new ArrayList<>();
        private @Nullable String from;
        private String leader = "m0";
        private String origin = "original";
        private long position = POSITION;

        Outage(String profile, Knowledge knowledge, int seed) {
            this.profile = profile;
            this.seed = seed;
            random = new Random(seed * 104_729L);
            cluster = new LossyCluster(profile, MEMBERS.size());
            // Otherwise the operator would first have to rename the members that the agent has never reached.
            cluster.list()
                    .replaceAll(peer -> new Peer(peer.id(), peer.name().replace("node-", "m"), false, peer.peerUrl()));
            switch (knowledge) {
                case FRESH -> {}
                case OUTDATED -> changeUnseen();
                case NONE -> cluster.forgetEverything();
            }
            for (String member : MEMBERS) {
                if (member.equals(leader) || random.nextInt(9) < 5) {
                    lose(member);
                } else {
                    survive(member);
                }
            }
        }

        /** While the agent is away, a member may join, and the leader, the ids and the positions may change. */
        private void changeUnseen() {
            if (random.nextBoolean()) {
                Peer later = cluster.list().remove(4);
                cluster.forgetEverything().stop("m4").pass().list().add(later);
            }
            cluster.restartAgent();
            leader = MEMBERS.get(random.nextInt(MEMBERS.size()));
            origin = random.nextBoolean() ? "rebuilt" : origin;
            position = List.of(POSITION / 10, POSITION, POSITION * 5).get(random.nextInt(3));
        }

        private void lose(String member) {
            lost.add(member);
            boolean leads = random.nextBoolean();
            switch (random.nextInt(6)) {
                case 0 ->
                    cluster.responds(member, random.nextInt(9), random.nextBoolean() ? origin : member, leads, leads);
                case 1 -> cluster.responds(member, position * 2, member, leads, leads);
                case 2 -> cluster.fails(member, ScrapeFailure.TIMEOUT, null);
                case 3 -> cluster.fails(member, ScrapeFailure.TIMEOUT, RequestFailure.CONNECT_TIMEOUT.detail());
                default -> cluster.stop(member);
            }
        }

        private void survive(String member) {
            copies.put(member, position + random.nextInt(20));
            switch (random.nextInt(4)) {
                case 0 -> cluster.stop(member);
                case 1 -> cluster.fails(member, ScrapeFailure.TIMEOUT, null);
                default -> cluster.responds(member, copies.get(member), origin, false, false);
            }
        }

        private String newest() {
            return Collections.max(copies.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
        }

        RecoveryAdvice followRefusals() {
            while (true) {
                RecoveryAdvice advice = cluster.pass().advise(new RecoveryRequest(lost, intact, from, false, false));
                reasons.add(advice.reason());
                assertThat(reasons).as("%s: %s", this, advice.message()).hasSizeLessThan(MAX_REQUESTS);
                if (advice.reason() instanceof Refusal refusal) {
                    assertThat(advice.message()).as("%s", this).contains(follow(refusal, advice.message()));
                } else if (advice.reason() == Loss.FIND_NEWEST) {
                    from = newest();
                } else {
                    return advice;
                }
            }
        }

        /** Acts on the members that the refusal names, and returns the words with which it must have asked for that. */
        private String follow(Refusal refusal, String message) {
            List<String> survivors =
                    copies.keySet().stream().filter(message::contains).toList();
            return switch (refusal) {
                case NOT_LOST, MAY_HOLD_DATA -> {
                    lost.stream().filter(message::contains).forEach(cluster::stop);
                    yield "stop it";
                }
                case UNDECLARED -> {
                    intact.addAll(survivors);
                    yield "to --intact";
                }
                case EMPTY_MEMBER -> {
                    survivors.forEach(cluster::stop);
                    intact.addAll(survivors);
                    yield "stop it and add it to --intact";
                }
                case PRIMARY_SURVIVES -> {
                    from = newest();
                    yield "in --from";
                }
                case MAJORITY_SURVIVES -> {
                    boolean elects = copies.size() >= MAJORITY;
                    copies.forEach((member, at) ->
                            cluster.responds(member, at, origin, elects && member.equals(newest()), elects));
                    yield "Start, unseal or reconnect them";
                }
                default -> throw new AssertionError(this + ": " + message);
            };
        }

        void assertKeepsTheNewestCopy(RecoveryAdvice plan) {
            assertThat(plan.reason() == Loss.NO_SURVIVOR).as("%s", this).isEqualTo(copies.isEmpty());
            if (copies.isEmpty()) {
                return;
            }
            assertThat(members(plan, "fence")).as("%s", this).isEqualTo(lost);
            if (copies.size() >= MAJORITY && !profile.equals("patroni")) {
                assertThat(plan.reason()).as("%s", this).isEqualTo(Loss.REPLACE);
                assertThat(members(plan, "set-aside")).as("%s", this).isEqualTo(lost);
            } else {
                assertThat(members(plan, "restore-snapshot|restore-files|fail-over|write-peers|check-data"))
                        .as("%s", this)
                        .isSubsetOf(copies.keySet())
                        .map(copies::get)
                        .contains(copies.get(newest()));
            }
        }

        private static List<String> members(RecoveryAdvice plan, String keys) {
            return plan.steps().stream()
                    .filter(step -> step.key().matches(keys))
                    .flatMap(step -> step.members().stream())
                    .toList();
        }

        @Override
        public String toString() {
            return "seed %d, copies %s, responses %s".formatted(seed, copies, reasons);
        }
    }
}
