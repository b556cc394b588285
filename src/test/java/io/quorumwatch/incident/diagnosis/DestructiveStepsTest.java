package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.profile.Profiles;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A step that can lose data appears only while its precondition is observed, and after a backup. */
class DestructiveStepsTest {

    private static final Pattern DESTRUCTIVE = Pattern.compile(
            "(?i)(?<!not |never )(\\b(wipe|erase|delete|truncate|purge|retire|rm -\\w+|roll (\\S+ )?back|re-?sync)\\b|empty data|directory aside|member remove|remove-peer|\\bcompact |with --force-new-cluster|snapshot restore|\\brestore [^.]*(snapshot|backup|dump))");
    private static final Pattern BACKUP = Pattern.compile("(?i)back ?up|\\bcopy\\b|\\bsave\\b|\\barchive\\b|pg_dump");

    private final Case cluster = Case.of("etcd", 3);

    static Stream<Named<Catalogue>> shippedProfiles() {
        Profiles profiles = Profiles.load();
        return profiles.names().stream()
                .map(profiles::profile)
                .map(profile -> Named.of(profile.name(), profile.catalogue()));
    }

    @ParameterizedTest
    @MethodSource("shippedProfiles")
    void everyDestructiveInstructionIsDeclaredAndFollowsABackup(Catalogue catalogue) {
        assertThat(Runbook.of(catalogue).remedies()).allSatisfy((key, alternatives) -> {
            for (Remedy remedy : alternatives) {
                Matcher instruction = DESTRUCTIVE.matcher(remedy.template());
                boolean found = instruction.find();
                if (found || remedy.destructive()) {
                    assertThat(remedy.destructive())
                            .as("%s must be declared destructive: %s", key, remedy.template())
                            .isTrue();
                    assertThat(found ? remedy.template().substring(0, instruction.start()) : remedy.template())
                            .as(key)
                            .containsPattern(BACKUP);
                }
                if (remedy.template().contains("empty data directory")) {
                    assertThat(remedy.requires()).as(key).contains(Remedy.HEALTHY_MAJORITY);
                }
            }
        });
    }

    static Stream<Named<Consumer<Case>>> doubts() {
        return Stream.of(
                Named.of("a peer is down", each -> each.refuses("m2").passes(1)),
                Named.of("a peer times out", each -> each.isSilent("m2").passes(1)),
                Named.of("the scrapes are stale", each -> each.isPausedFor(10)),
                Named.of("there is no leader", each -> each.leads().passes(1)),
                Named.of(
                        "a peer has no leader",
                        each -> each.signal(Signal.HEARS_LEADER, 0, "m2").passes(1)),
                Named.of(
                        "a peer is a learner",
                        each -> each.signal(Signal.LEARNER, 1, "m2").passes(1)),
                Named.of("a peer lags", each -> each.beginsFor("m2", "member-lagging")),
                Named.of("a peer may also differ", each -> each.beginsFor("m2", "revision-diverged")),
                Named.of("the majority may have lost data", each -> each.begins("history-lost")),
                Named.of(
                        "the condition cannot be evaluated",
                        each -> each.cannotJudge("revision-diverged", "m3", Severity.WARNING, UnknownReason.STALE)));
    }

    @ParameterizedTest
    @MethodSource("doubts")
    void withdrawsTheStepAndPublishesTheChange(Consumer<Case> doubt) {
        divergeWithAHealthyMajority();
        doubt.accept(cluster);
        assertThat(published().causes()).noneMatch(cause -> cause.next().contains("member remove"));
    }

    @Test
    void restartedAgentDoesNotRepeatTheStepBeforeItHasEvidence() {
        divergeWithAHealthyMajority();
        cluster.agentRestarts();
        assertThat(Objects.requireNonNull(cluster.ledger.open()).firstCause().next())
                .doesNotContain("member remove");
        cluster.passes(11);
        assertThat(published().firstCause().next()).contains("member remove");
    }

    @Test
    void resolvedIncidentHasNoDestructiveStep() {
        divergeWithAHealthyMajority();
        cluster.calms("revision-diverged", "m3");
        assertThat(published().firstCause().next()).isEqualTo("The incident is resolved.");
    }

    private void divergeWithAHealthyMajority() {
        cluster.firesFor("m3", "revision-diverged");
        assertThat(published().firstCause().next())
                .containsSubsequence("at m1", "snapshot save", "member remove id-m3");
    }

    private Incident published() {
        return Objects.requireNonNull(cluster.ledger.evaluate(cluster.now()), "nothing was published");
    }
}
