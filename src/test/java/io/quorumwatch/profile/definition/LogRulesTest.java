package io.quorumwatch.profile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRulesTest {

    private static final String SMALL = """
            roles: {all: [member], default: member, voters: [member], in-group: [member]}
            poll-every: 1s
            signals: {start-time: [{metrics: [started]}]}
            restart: {start-time: started, counters: [a]}
            logs:
              node-up: [{message: here I am, target: "a::"}]
              panic:
                - {contains: panicked, not-targets: [b, "c::"]}
                - {message: oh no}
                - {field: panic_of}
            log-fields:
              peer: [peer, from]
            """;

    private static Profile read(String text) {
        return ProfileTexts.read("p", name -> text);
    }

    @Test
    void readsTheRulesInTheirOrder() {
        LogRules rules = read(SMALL).logs();

        assertThat(rules.lines())
                .containsExactly(
                        Records.lineRule(EventKind.NODE_UP, LineRule.By.MESSAGE, "here I am", "a::", List.of()),
                        Records.lineRule(EventKind.PANIC, LineRule.By.CONTAINS, "panicked", null, List.of("b", "c::")),
                        Records.lineRule(EventKind.PANIC, LineRule.By.MESSAGE, "oh no", null, List.of()),
                        Records.lineRule(EventKind.PANIC, LineRule.By.FIELD, "panic_of", null, List.of()));
        assertThat(rules.fields()).isEqualTo(Map.of("peer", List.of("peer", "from")));
    }

    @Test
    void aProfileNeedKnowNothingOfLogs() {
        LogRules rules = read(SMALL.substring(0, SMALL.indexOf("logs:"))).logs();

        assertThat(rules.lines()).isEmpty();
        assertThat(rules.fields()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node-up: | node up: | p:6: logs.node up: invalid name",
                "node-up: | log-lost: | p:6: logs.log-lost: reserved name",
                "message: oh no | massage: oh no | p:9: logs.panic[1].massage: unknown key",
                "message: oh no | target: oh no | p:9: logs.panic[1]: invalid mapping; expected exactly one of",
                "message: oh no | message: oh no, contains: oh | p:9: logs.panic[1]: invalid mapping; expected exactly one of",
                "message: oh no | message: oh | p:9: logs.panic[1].message: invalid value \"oh\"; expected at least 4 characters",
                "field: panic_of | field: of | p:10: logs.panic[2].field: invalid value \"of\"; expected at least 4 characters",
                "contains: panicked | contains: '' | p:8: logs.panic[0].contains: invalid value \"\"; expected text",
                "not-targets: | not-target: | p:8: logs.panic[0].not-target: unknown key",
                "{message: oh no} | oh no | p:9: logs.panic[1]: invalid value \"oh no\"; expected a mapping",
                "[peer, from] | [] | p:12: log-fields.peer: missing value",
                "log-fields: | log-field: | p:11: log-field: unknown key",
            })
    void saysWhereARuleIsWrong(String right, String wrong, String message) {
        assertThat(SMALL).contains(right);

        assertThatThrownBy(() -> read(SMALL.replace(right, wrong)))
                .isInstanceOf(InvalidProfileException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aFieldThatEventsMayNotCarryInSuchNumberIsRefused() {
        StringBuilder many = new StringBuilder(SMALL);
        for (int i = 0; i < 16; i++) {
            many.append("  f").append(i).append(": [f]\n");
        }
        assertThatThrownBy(() -> read(many.toString()))
                .isInstanceOf(InvalidProfileException.class)
                .hasMessage("p:11: log-fields: 17 names; expected at most 16");
    }
}
