package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTargetsTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/commands/srvr", "/commands/zabstate"})
    void theZooKeeperUrlsOfEarlierReleasesKeepWorking(String path) {
        RequestPlan plan = new RequestPlan(List.of(), "/commands/srvr");
        Endpoint member = Endpoint.of(URI.create("http://zk:8080/proxy" + path), MemberConfig.Access.PLAIN);

        assertThat(RequestTargets.of(plan, member, "/commands/monitor", 0, false)
                        .path())
                .isEqualTo("/proxy/commands/monitor");
    }
}
