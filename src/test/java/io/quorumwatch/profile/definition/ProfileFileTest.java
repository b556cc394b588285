package io.quorumwatch.profile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileFileTest {

    private static final String SMALL = """
            roles: {all: [member, guest], default: member, voters: [member], in-group: [member]}
            poll-every: 1s
            parameters:
              patience: {type: duration, default: 2s}
              size: {type: number}
            deriver: {name: clever, factor: 3}
            group-signals:
              leads: [{metrics: [leading], labels: {cluster: $instance}, documented: true}, {metrics: [a, b], how: derived}]
            signals:
              start-time: [{metrics: [started]}]
            links: {metrics: [link], peer: to}
            identity: [{metric: me, label: id}]
            restart: {start-time: started, counters: [a, b], vanishing: true}
            conditions: {round-stall: off, leader-absent: {warning: 4s, page: 1m, clear-after: 9s}}
            limits: {raft-lag-entries: 7}
            """;

    @Test
    void readsEverythingThatAFileSays() {
        Profile profile = read(text -> text);

        assertThat(profile.terms().roles()).containsExactlyInAnyOrder("member", "guest");
        assertThat(profile.voters()).containsExactly("member");
        assertThat(profile.terms().defaults()).isEqualTo(Map.of("patience", Duration.ofSeconds(2)));
        assertThat(profile.settings()).isEqualTo(Map.of("factor", 3L));
        assertThat(profile.signalsOf("member")).containsOnlyKeys(Signal.LEADS, Signal.START_TIME);
        assertThat(profile.signalsOf("guest")).containsOnlyKeys(Signal.START_TIME);
        assertThat(profile.documentedFamilies()).containsExactly("leading");
        assertThat(profile.ownFamilies()).containsExactly("a", "b", "link", "me", "started");
        assertThat(profile.thresholds())
                .containsEntry("round-stall", new ThresholdOverride(false, null, null, null, null))
                .containsEntry("raft-lag-entries", new ThresholdOverride(true, null, null, null, 7.0))
                .containsEntry(
                        "leader-absent",
                        new ThresholdOverride(
                                true, Duration.ofSeconds(4), Duration.ofMinutes(1), Duration.ofSeconds(9), null));
    }

    @Test
    void laysAFileOverTheOneThatItExtends() {
        String own = """
                extends: base
                parameters: {extra: {type: text, default: x}}
                signals: {cpu-seconds: [{metrics: [cpu]}]}
                conditions: {round-stall: on}
                """;

        Profile profile = ProfileTexts.read("own", name -> name.equals("base") ? SMALL : own);

        assertThat(profile.name()).isEqualTo("own");
        assertThat(profile.terms().parameters()).containsOnlyKeys("patience", "size", "extra");
        assertThat(profile.signals()).containsOnlyKeys(Signal.START_TIME, Signal.CPU_SECONDS);
        assertThat(profile.thresholds().get("round-stall"))
                .isEqualTo(new ThresholdOverride(true, null, null, null, null));
    }

    @Test
    void refusesAFileThatExtendsItself() {
        assertThatThrownBy(() -> ProfileTexts.read("p", name -> "extends: p"))
                .isInstanceOf(InvalidProfileException.class)
                .hasMessageStartingWith("p:1: extends: inheritance cycle");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "leads: | Leads: | p:8: group-signals.Leads: invalid name",
                "how: derived | how: guessed | p:8: group-signals.leads[1].how: unknown name \"guessed\"; expected one of",
                "vanishing: | vanish: | p:13: restart.vanish: unknown key",
                "poll-every: 1s | poll-every: 1 | p:2: poll-every: invalid value \"1\"; expected a duration",
                "poll-every: 1s | poll-every: 0s | p:2: poll-every: invalid value \"0s\"; expected a duration from 100ms",
                "default: member | default: boss | p:1: roles.default: unknown role \"boss\"; expected one of guest, member",
                "type: number | type: count | p:5: parameters.size.type: unknown name \"count\"",
                "default: 2s | default: soon | p:4: parameters.patience.default: invalid value \"soon\"",
                "$instance | $cluster | p:8: group-signals.leads[0].labels.cluster: unknown variable",
                "factor: 3 | factor: many | p:6: deriver.factor: invalid value \"many\"; expected a whole number",
                "warning: 4s | warned: 4s | p:14: conditions.leader-absent.warned: unknown key",
                "entries: 7 | entries: few | p:15: limits.raft-lag-entries: invalid value \"few\"; expected a number",
                "[started] | [] | p:10: signals.start-time[0].metrics: missing value; expected a list",
                "links: | lynx: | p:11: lynx: unknown key",
                "metric: me, | metric: 5, | p:12: identity[0].metric: invalid value \"5\"; expected a metric name",
                "vanishing: true | vanishing: 1 | p:13: restart.vanishing: invalid value \"1\"; expected true",
                "limits: | signals: | p:15: signals: duplicate key",
            })
    void saysWhereAFileIsWrong(String right, String wrong, String message) {
        assertThat(SMALL).contains(right);

        assertThatThrownBy(() -> read(text -> text.replace(right, wrong)))
                .isInstanceOf(InvalidProfileException.class)
                .hasMessageStartingWith(message);
    }

    private static Profile read(UnaryOperator<String> change) {
        return ProfileTexts.read("p", name -> change.apply(SMALL));
    }
}
