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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses who has which data, role and address with what the agent knows. The operator never lies, and does only what a refusal or a failed
 * check says. The pasted checks are modelled here; {@link PastedChecksTest} and the drills run them.
 */
@Tag("slow")
class TruthAndKnowledgeTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2", "m3", "m4");
    private static final String OUTSIDER = "m5";
    private static final int MAJORITY = 3;
    private static final int MAX_REQUESTS = 9;

    enum Knowledge {
        FRESH,
        OUTDATED,
        NONE
    }

    /** What the sixth member is. An observer is in no member list, and neither is a member that was removed. */
    enum Outsider {
        ABSENT,
        LEARNER,
        UNLISTED
    }

    static Stream<Arguments> cases() {
        return Stream.of("etcd", "consul", "nomad", "vault", "zookeeper", "patroni")
                .flatMap(profile -> Stream.of(Knowledge.values()).map(knowledge -> Arguments.of(profile, knowledge)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everyRefusalLeadsToAPlanThatKeepsTheNewestCopy(String profile, Knowledge knowledge) {
        Set<Word> reasons = new HashSet<>();
        Seeds.first(30).forEach(seed -> {
            Outage outage = new Outage(profile, knowledge, seed);
            outage.recover();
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
        private final Set<String> refusals = new HashSet<>();
        private final Map<String, Long> reported = new TreeMap<>();
        private final Set<String> unmounted = new HashSet<>();
        private final Set<String> moved = new HashSet<>();
        private final Knowledge knowledge;
        private final Outsider outsider;
        private final List<String> members = new ArrayList<>(MEMBERS);
        private boolean joinedUnseen;
        private @Nullable String from;
        private String leader = "m0";
        private String origin = "original";
        private long position = POSITION;

        Outage(String profile, Knowledge knowledge, int seed) {
            this.profile = profile;
            this.seed = seed;
            random = new Random(seed * 104_729L);
            this.knowledge = knowledge;
            outsider = profile.equals("patroni") || random.nextBoolean()
                    ? Outsider.ABSENT
                    : random.nextBoolean() ? Outsider.LEARNER : Outsider.UNLISTED;
            if (outsider != Outsider.ABSENT) {
                members.add(OUTSIDER);
            }
            cluster = new LossyCluster(profile, members.size());
            // Otherwise the operator would first have to rename the members that the agent has never reached.
            cluster.list()
                    .replaceAll(peer -> new Peer(peer.id(), peer.name().replace("node-", "m"), false, peer.peerUrl()));
            if (outsider != Outsider.ABSENT) {
                Peer peer = cluster.list().remove(MEMBERS.size());
                if (outsider == Outsider.LEARNER) {
                    cluster.list().add(new Peer(peer.id(), peer.name(), true, peer.peerUrl()));
                }
                cluster.pass();
            }
            members.forEach(member -> copies.put(member, (long) random.nextInt(20)));
            switch (knowledge) {
                case FRESH -> {
                    copies.forEach((member, ahead) -> cluster.follows(member, POSITION + ahead));
                    cluster.leads(leader, POSITION + 20).pass();
                }
                case OUTDATED -> changeUnseen();
                case NONE -> cluster.forgetEverything();
            }
            for (String member : members) {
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
                joinedUnseen = true;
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
            copies.remove(member);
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
            copies.merge(member, position, Long::sum);
            // An agent that never saw the higher position cannot know of it.
            boolean falls = profile.equals("patroni") && knowledge == Knowledge.FRESH && random.nextBoolean();
            reported.put(member, copies.get(member) - (falls ? 30 : 0));
            if (!profile.equals("patroni") && random.nextInt(4) == 0) {
                unmounted.add(member);
            }
            switch (random.nextInt(4)) {
                case 0 -> cluster.stop(member);
                case 1 -> cluster.fails(member, ScrapeFailure.TIMEOUT, null);
                default -> {
                    if (profile.matches("consul|nomad") && random.nextInt(4) == 0) {
                        moved.add(member);
                        cluster.reportsAddress(member, "elsewhere:8300");
                    }
                    cluster.responds(member, reported.get(member), origin, false, false);
                }
            }
        }

        private String newest() {
            return Collections.max(copies.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
        }

        void recover() {
            RecoveryAdvice plan = followRefusals();
            if (!passesComparisons(plan)) {
                from = newest();
                plan = followRefusals();
            }
            assertThat(plan.reason() == Loss.NO_SURVIVOR).as("%s", this).isEqualTo(copies.isEmpty());
            if (copies.isEmpty()) {
                return;
            }
            if (plan.steps().isEmpty()) {
                assertThat(plan.links()).as("%s", this).isNotEmpty();
                assertThat(isUnprovable()).as("%s: %s", this, plan.facts()).isTrue();
            } else if (passesCheckOfVoters(plan)) {
                assertKeepsTheNewestCopy(plan);
            }
        }

        private boolean isUnprovable() {
            return copies.containsKey(OUTSIDER)
                    || (joinedUnseen && copies.containsKey("m4") && !profile.equals("patroni"))
                    || (outsider == Outsider.LEARNER && profile.equals("etcd"))
                    || (outsider == Outsider.UNLISTED && knowledge == Knowledge.NONE && profile.equals("etcd"))
                    || (knowledge == Knowledge.NONE && profile.matches("consul|nomad|vault"))
                    || !moved.isEmpty();
        }

        /** Patroni's checks compare the source's files with the other survivors, and with the position in the command. */
        private boolean passesComparisons(RecoveryAdvice plan) {
            return plan.steps().stream()
                    .filter(step -> step.key().equals("check-wal"))
                    .allMatch(step -> {
                        long files = copies.get(step.members().get(0));
                        return files >= number(step, "needed=(\\d+)")
                                && members(plan, "compare").stream()
                                        .allMatch(source -> files >= Collections.max(reported.values()));
                    });
        }

        private boolean passesCheckOfVoters(RecoveryAdvice plan) {
            return plan.steps().stream()
                    .filter(step -> step.key().equals("check-voters"))
                    .allMatch(step -> number(step, "-eq (\\d+)") == MEMBERS.size()
                            && !step.members().contains(OUTSIDER));
        }

        private static long number(RecoveryAdvice.Step step, String pattern) {
            return Long.parseLong(Pattern.compile(pattern)
                    .matcher(step.command())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1));
        }

        private RecoveryAdvice followRefusals() {
            while (true) {
                RecoveryAdvice advice = cluster.pass().advise(new RecoveryRequest(lost, intact, from, false, false));
                reasons.add(advice.reason());
                assertThat(reasons).as("%s: %s", this, advice.message()).hasSizeLessThan(MAX_REQUESTS);
                if (advice.reason() instanceof Refusal refusal) {
                    String named = members.stream()
                            .filter(advice.message()::contains)
                            .toList()
                            .toString();
                    assertThat(refusals.add(advice.message().split("[:.]", -1)[0] + named))
                            .as("%s returns to: %s", this, advice.message())
                            .isTrue();
                    assertThat(advice.message()).as("%s", this).contains(follow(refusal, advice.message()));
                } else if (advice.reason() == Loss.FIND_NEWEST && from == null) {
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
                    boolean elects = voters().size() >= MAJORITY;
                    copies.forEach((member, at) ->
                            cluster.responds(member, at, origin, elects && member.equals(voters().get(0)), elects));
                    yield "Start, unseal or reconnect them";
                }
                default -> throw new AssertionError(this + ": " + message);
            };
        }

        private List<String> voters() {
            return copies.keySet().stream().filter(MEMBERS::contains).toList();
        }

        private void assertKeepsTheNewestCopy(RecoveryAdvice plan) {
            assertThat(members(plan, "fence")).as("%s", this).isEqualTo(lost);
            // Without any member list, an agent counts the outsider as a voter.
            boolean miscounts =
                    knowledge == Knowledge.NONE && outsider != Outsider.ABSENT && plan.reason() != Loss.REPLACE;
            if (voters().size() >= MAJORITY && !profile.equals("patroni") && !miscounts) {
                assertThat(plan.reason()).as("%s", this).isEqualTo(Loss.REPLACE);
                assertThat(members(plan, "set-aside")).as("%s", this).isEqualTo(lost);
                return;
            }
            assertThat(members(plan, "restore-snapshot|restore-files|fail-over|write-peers|check-data"))
                    .as("%s", this)
                    .isSubsetOf(profile.equals("etcd") ? copies.keySet() : voters())
                    .map(copies::get)
                    .contains(copies.get(newest()));
            assertThat(members(plan, "write-peers")).as("%s", this).noneMatch(moved::contains);
            if (members(plan, "no-way-back").isEmpty()) {
                assertCopiesBeforeItOverwrites(plan);
            } else {
                assertThat(intact).as("%s", this).isEmpty();
                assertThat(members(plan, "check-not-ahead|fail-over"))
                        .as("%s", this)
                        .containsExactlyInAnyOrderElementsOf(copies.keySet());
            }
        }

        /** A check of the data makes the operator mount a missing volume. A copy from before that would lack it. */
        private void assertCopiesBeforeItOverwrites(RecoveryAdvice plan) {
            String lastCopy = switch (profile) {
                case "etcd" -> "copy-wal";
                case "zookeeper" -> "copy-log";
                case "patroni" -> "copy-received|copy-stopped";
                default -> "copy-data";
            };
            Set<String> copied = new HashSet<>();
            for (RecoveryAdvice.Step step : plan.steps()) {
                if (step.key().matches("check-files|check-log|check-raft")) {
                    unmounted.removeAll(step.members());
                } else if (step.key().matches(lastCopy)) {
                    step.members().stream()
                            .filter(member -> !unmounted.contains(member))
                            .forEach(copied::add);
                } else if (step.key().matches("set-aside|write-peers|start-empty|start-intact|fail-over")) {
                    assertThat(copied).as("%s, before %s", this, step.key()).isEqualTo(copies.keySet());
                }
            }
            assertThat(plan.steps())
                    .last()
                    .extracting(RecoveryAdvice.Step::text)
                    .asString()
                    .containsSubsequence("first stop every", "discards every write since");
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
