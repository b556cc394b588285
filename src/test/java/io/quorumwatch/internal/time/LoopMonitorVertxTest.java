package io.quorumwatch.internal.time;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopMonitorVertxTest {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final VirtualTime time = new VirtualTime();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    private Context deploy() throws Exception {
        Promise<Context> started = Promise.promise();
        await(vertx.deployVerticle(context -> {
            started.complete(context);
            return Future.succeededFuture();
        }));
        return await(started.future());
    }

    private static <T> T on(Context context, Supplier<T> task) throws Exception {
        Promise<T> result = Promise.promise();
        context.runOnContext(unused -> result.complete(task.get()));
        return await(result.future());
    }

    @Test
    void theFirstCallerAfterAPauseNotifiesEverySubscriberOnce() throws Exception {
        List<AgentDoubt> doubts = new ArrayList<>();
        Context context = deploy();
        var first = LoopMonitor.onDoubt(context, time, time, doubts::add);
        var second = LoopMonitor.onDoubt(deploy(), time, time, doubts::add);

        List<AgentDoubt> beforeReturning = on(context, () -> {
            var unused = first.now();
            time.pass(PAUSE);
            unused = first.now();
            return List.copyOf(doubts);
        });

        assertThat(beforeReturning).extracting(AgentDoubt::reason).containsExactly("paused", "paused");
        assertThat(on(context, second::now)).isEqualTo(time.wall());
        assertThat(doubts).isEqualTo(beforeReturning);
    }

    @Test
    void subscribersShareOneTimerUntilTheLastOneLeaves() throws Exception {
        LoopLag lag = new LoopLag(1);
        List<AgentDoubt> doubts = new ArrayList<>();
        Context context = deploy();
        var probe = LoopMonitor.recordLag(context, time, time, lag);
        var watcher = LoopMonitor.onDoubt(deploy(), time, time, doubts::add);
        assertThat(on(context, time::timers)).isOne();

        time.advance(Duration.ofSeconds(3));
        assertThat(lag.news()).isNotEmpty();
        time.advance(Duration.ofSeconds(30));
        assertThat(lag.news()).hasSize(300);
        assertThat(doubts).isEmpty();

        probe.close();
        assertThat(on(context, time::timers)).isOne();
        watcher.close();
        assertThat(on(context, time::timers)).isZero();
    }

    @Test
    void keepsTickingAfterTheFirstSubscriberIsUndeployed() throws Exception {
        String first = await(vertx.deployVerticle(new PauseWatch(time, doubt -> {})));
        Promise<AgentDoubt> paused = Promise.promise();
        Context context = deploy();
        var second = LoopMonitor.onDoubt(context, Timers.of(vertx), time, paused::tryComplete);
        await(vertx.undeploy(first));

        var unused = on(context, () -> {
            var before = second.now();
            time.pass(PAUSE);
            return before;
        });

        assertThat(await(paused.future()).lostMillis())
                .isBetween(PAUSE.minus(LoopMonitor.REST_PERIOD).toMillis(), PAUSE.toMillis());
    }

    @Test
    void undeployingTheVerticlesEndsTheirMonitor() throws Exception {
        var monitors = vertx.sharedData().getLocalMap("quorumwatch.loop-monitors");
        String watch = await(vertx.deployVerticle(new PauseWatch(time, doubt -> {})));
        String probe = await(vertx.deployVerticle(new LoopLagProbe(time, new LoopLag(1))));
        assertThat(monitors.size()).isOne();
        await(vertx.undeploy(watch));
        assertThat(monitors.size()).isOne();
        await(vertx.undeploy(probe));
        assertThat(monitors.size()).isZero();
    }
}
