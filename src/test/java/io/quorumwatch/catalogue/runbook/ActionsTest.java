package io.quorumwatch.catalogue.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.profile.Profiles;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActionsTest {

    @Test
    void everyBuiltInStepDeclaresItsAction() {
        Profiles profiles = Profiles.load();
        Set<String> lacking = new TreeSet<>();
        for (String profile : profiles.names()) {
            Runbook.of(profiles.profile(profile).catalogue()).remedies().forEach((key, alternatives) -> {
                boolean mayOnlyWarn = key.endsWith(Runbook.NOTE) || key.equals(Runbook.RESTART_WARNING);
                if (!mayOnlyWarn
                        && alternatives.stream()
                                .anyMatch(remedy -> remedy.actions().isEmpty())) {
                    lacking.add(profile + " " + key);
                }
            });
        }
        assertThat(lacking).isEmpty();
    }

    @Test
    void anActionDeclaresTheRestartOfItsRemedy() {
        assertThat(parse("{step: Bounce it., action: {restart: member}}").restarts())
                .isEqualTo(Restarts.MEMBER);
        assertThat(parse("{step: Restart the proxy., action: {repair: network}}")
                        .restarts())
                .isEqualTo(Restarts.NONE);
        assertThat(parse("{step: 'Now {restart}.', action: {inspect: log}}").restarts())
                .isEqualTo(Restarts.MEMBER);
    }

    @Test
    void aGuessKeepsOnlyTheInspections() {
        Remedy remedy =
                parse("{check: Look., step: Act., action: {inspect: log}, then: [{inspect: disk}, {restart: member}]}");

        assertThat(remedy.onlyCheck().allActions()).hasSize(2).allMatch(ActionSpec::inspects);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{step: Go., action: reboot}",
                "{step: Go., action: {inspect: disc}}",
                "{step: Go., action: {start: everybody}}",
                "{step: Go., action: {start: member, inspect: log}}",
                "{check: Look., action: {restart: member}}"
            })
    void aWrongActionIsRejected(String remedy) {
        assertThatThrownBy(() -> parse(remedy))
                .isInstanceOf(ProfileNode.Invalid.class)
                .hasMessageContaining("action");
    }

    private static Remedy parse(String remedy) {
        return new RemedyParser(Profiles.load().profile("etcd").catalogue(), Restarts.UNDECLARED)
                .parse(
                        "member-frozen",
                        ProfileNode.parse("mine.yaml", "remedy: " + remedy).get("remedy"))
                .get(0);
    }
}
