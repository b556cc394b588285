package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MailQueueTest {

    private record Connection(Runnable admit, Promise<Void> result) {}

    private final VirtualTime time = new VirtualTime();
    private final MailQueue queue = new MailQueue(time);
    private final List<Connection> connections = new ArrayList<>();

    private List<Future<Void>> submit(int mails, String session) {
        return Stream.generate(() -> queue.submit(session, admit -> {
                    Promise<Void> result = Promise.promise();
                    connections.add(new Connection(admit, result));
                    return result.future();
                }))
                .limit(mails)
                .toList();
    }

    @Test
    void aSlowOrRejectedMailHoldsUpNoOtherWithinTwoConnections() {
        List<Future<Void>> mails = submit(6, "a");
        connections.get(0).admit().run();
        connections.get(1).admit().run();
        connections.get(1).result().fail(new DeliveryFailure("550", Scope.REJECTED, Duration.ZERO));
        for (int i = 2; i < 6; i++) {
            connections.get(i).admit().run();
            assertThat(connections)
                    .filteredOn(each -> !each.result().future().isComplete())
                    .hasSize(2);
            connections.get(i).result().complete();
        }

        assertThat(mails).extracting(Future::succeeded).containsExactly(false, false, true, true, true, true);
    }

    @Test
    void aRefusedLoginIsTriedOnceForAllUntilTimePassesOrThePasswordChanges() {
        List<Future<Void>> mails = submit(6, "wrong");
        connections.get(0).result().fail(DeliveryFailure.conclusive("535", Scope.RECEIVER, Duration.ofMinutes(2)));

        assertThat(mails).allMatch(Future::failed);
        assertThat(submit(1, "wrong")).allMatch(Future::failed);
        assertThat(connections).hasSize(1);

        assertThat(submit(1, "right")).noneMatch(Future::failed);
        time.advance(Duration.ofMinutes(2));
        assertThat(submit(1, "wrong")).noneMatch(Future::failed);
        assertThat(connections).hasSize(3);
    }
}
