package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.HostLookup;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookupFallbackTest {

    private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());
    private final Throwable unknown = new UnknownHostException("m0");

    private final List<String> asked = new ArrayList<>();
    private Future<List<InetAddress>> system = Future.succeededFuture(FOUND);
    private Future<List<InetAddress>> netty = Future.failedFuture(unknown);
    private long nanos;
    private final HostLookup lookup = new LookupFallback(List.of("cluster.local"), host -> system, () -> nanos)
            .around(host -> {
                asked.add(host);
                return netty;
            });

    @Test
    void aNameInASearchDomainSkipsTheSearch() {
        assertThat(lookup.addresses("m0.kv.svc.cluster.local").result()).isEqualTo(FOUND);
        assertThat(lookup.addresses("m0.kv").result()).isEqualTo(FOUND);

        assertThat(asked).containsExactly("m0.kv.svc.cluster.local.", "m0.kv");
    }

    @Test
    void aSlowAnswerServesLaterCallersUntilItExpires() {
        assertThat(lookup.addresses("m0").result()).isEqualTo(FOUND);
        netty = Promise.<List<InetAddress>>promise().future();
        assertThat(lookup.addresses("m0").result()).isEqualTo(FOUND);

        nanos += LookupFallback.MAX_AGE.toNanos();
        assertThat(lookup.addresses("m0").isComplete()).isFalse();
    }

    @Test
    void aNameThatIsGoneFailsWithNettysReason() {
        assertThat(lookup.addresses("m0").result()).isEqualTo(FOUND);
        system = Future.failedFuture("gone");

        assertThat(lookup.addresses("m0").cause()).isSameAs(unknown);
    }
}
