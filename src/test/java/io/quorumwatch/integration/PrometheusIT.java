package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AcceptOverride;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe.Answer;
import io.quorumwatch.testing.process.PrometheusServer;
import io.quorumwatch.testing.process.Promtool;
import io.quorumwatch.testing.process.RunningAgent;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The agent's metrics page as Prometheus itself sees it. */
class PrometheusIT {

    private static final String TEXT = "text/plain;version=0.0.4";
    private static final String OPEN_METRICS = "application/openmetrics-text;version=1.0.0";

    @Test
    void prometheusScrapesBothFormatsAndPromtoolFindsNothingWrongDuringAFault() {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                RunningAgent agent = RunningAgent.run(etcd.configuration("kv") + "    labels: {team: storage}\n");
                AcceptOverride text = AcceptOverride.of(page(agent), TEXT);
                AcceptOverride openMetrics = AcceptOverride.of(page(agent), OPEN_METRICS);
                AcceptOverride basicText = AcceptOverride.of(basic(agent), TEXT);
                AcceptOverride basicOpenMetrics = AcceptOverride.of(basic(agent), OPEN_METRICS);
                PrometheusServer prometheus = PrometheusServer.start(Map.of(
                        "as-it-likes",
                        page(agent),
                        "text",
                        text.address(),
                        "openmetrics",
                        openMetrics.address(),
                        "basic-text",
                        basicText.address(),
                        "basic-openmetrics",
                        basicOpenMetrics.address()))) {
            Eventually.passes("each format was scraped many times in a row", Waiting.LIMIT, () -> {
                assertThat(prometheus.query("min_over_time(up[10s]) == 1 and count_over_time(up[10s]) >= 8"))
                        .hasSize(5);
                assertThat(prometheus.query("quorumwatch_member_up{watched=\"kv\"} == 1"))
                        .hasSize(15);
                assertThat(prometheus.targets()).hasSize(5).allSatisfy(target -> {
                    assertThat(target.health()).isEqualTo("up");
                    assertThat(target.lastError()).isEmpty();
                });
            });

            // A scrape that times out hides the series of its job until the next one.
            Eventually.passes("each format has the expected series", Waiting.LIMIT, () -> {
                assertThat(prometheus
                                .query("count by (job) ({__name__=~\"quorumwatch_.*\"})")
                                .values())
                        .as("series in each format")
                        .hasSize(5)
                        .allSatisfy(series -> assertThat(series).isGreaterThan(20));

                assertThat(prometheus
                                .query("count by (job) ({watched='kv', job=~'basic.*'})")
                                .values())
                        .hasSize(2)
                        .allSatisfy(series -> assertThat(series).isBetween(70.0, 105.0));
                assertThat(prometheus.query("count by (job) (quorumwatch_condition_firing{watched='kv'} == 0) > 20"))
                        .hasSize(5);
                assertThat(prometheus
                                .query(
                                        "quorumwatch_leaders * on (instance, watched) group_left (team) quorumwatch_cluster_labels_info")
                                .keySet())
                        .hasSize(5)
                        .allMatch(labels -> labels.path("team").asText().equals("storage"));
            });

            etcd.kill(etcd.follower());
            agent.eventually(
                    "the desk has something to say",
                    view -> assertThat(view.metrics()
                                    .series("quorumwatch_condition_firing", Map.of("condition", "member-down")))
                            .anyMatch(series -> series.value() == 1));

            Answer page = agent.found("the metrics", view -> view.get("/metrics", "Accept", TEXT));
            assertThat(page.headers().firstValue("Content-Type"))
                    .hasValueSatisfying(
                            type -> assertThat(type).startsWith("text/plain").contains("version=0.0.4"));
            assertThat(Promtool.checkMetrics(page.body())).isEmpty();
        }
    }

    @Test
    void answersOpenMetricsToWhoAsksForIt() {
        try (RunningAgent agent = RunningAgent.demo()) {
            agent.eventually("the metrics are OpenMetrics", view -> {
                Answer page = view.get("/metrics", "Accept", OPEN_METRICS);
                assertThat(page.headers().firstValue("Content-Type"))
                        .hasValueSatisfying(type -> assertThat(type).startsWith("application/openmetrics-text"));
                assertThat(page.body())
                        .contains("quorumwatch_answer{")
                        .doesNotContain("quorumwatch_cluster_labels")
                        .endsWith("# EOF\n");
            });
        }
    }

    private static URI basic(RunningAgent agent) {
        return agent.address().resolve("/metrics?level=basic");
    }

    private static URI page(RunningAgent agent) {
        return agent.address().resolve("/metrics");
    }
}
