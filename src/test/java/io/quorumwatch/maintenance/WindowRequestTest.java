package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.alerting.Maintenance;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowRequestTest {

    private static final Instant NOW = Instant.parse("2027-01-15T12:00:00Z");

    @Test
    void theDurationCountsFromTheStart() {
        assertThat(parse("'clusters':'kv','for':'2h'").until()).isEqualTo("2027-01-15T14:00:00Z");
        assertThat(parse("'all_clusters':true,'from':'2027-01-16 01:00 +0100','for':'2h'")
                        .until())
                .isEqualTo("2027-01-16T02:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'clusters':[],'for':'1h'                              | all_clusters
            'clusters':'kv','all_clusters':true,'for':'1h'        | all_clusters
            'clusters':'vk','for':'1h'                            | unknown cluster
            'clusters':'kv','member':'m1','for':'1h'              | unknown field
            'clusters':'kv','members':['n1'],'for':'1h'           | unknown member
            'clusters':'kv','members':[null],'for':'1h'           | "members"
            'clusters':'kv'                                       | "until" is required
            'clusters':'kv','for':2                               | invalid duration "2"
            'clusters':'kv','for':'1 30 min'                      | invalid duration "1 30 min"
            'clusters':'kv','for':'90ms'                          | invalid duration "90ms"
            'clusters':'kv','for':'31d'                           | too long
            'clusters':'kv','until':'2027-01-15T11:00Z'           | would end at
            'clusters':'kv','until':'2027-01-15 23:00'            | invalid value of "until"
            'clusters':'kv','from':'2028-01-15T11:00Z','for':'1h' | too far ahead
            'clusters':'kv','for':'1h','outage':'no'              | "outage"
            'clusters':'kv','for':'1h','reason':'two\\nlines'     | "reason"
            """)
    void rejectsInvalidRequests(String fields, String message) {
        assertThatThrownBy(() -> parse(fields))
                .isInstanceOf(MaintenanceException.class)
                .hasMessageContaining(message);
    }

    private static Maintenance parse(String fields) {
        return new WindowRequest(new JsonObject("{" + fields.replace('\'', '"') + "}"))
                .toWindow(Map.of("kv", Set.of("m1"), "other", Set.of("n1")), NOW)
                .scope();
    }

    @Test
    void acceptsAndShowsMembersThatOnlyAnotherAgentDiscovers() {
        Map<String, Set<String>> known = Map.of("remote", Set.of());
        Window window = new WindowRequest(JsonObject.of("clusters", "remote", "members", "m7", "for", "1h"))
                .toWindow(known, Instant.EPOCH);

        assertThat(new MaintenanceSchedule(List.of(window), known, List.of()).open("remote", Instant.EPOCH))
                .containsExactly(window);
    }
}
