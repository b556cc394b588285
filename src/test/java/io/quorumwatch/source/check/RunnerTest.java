package io.quorumwatch.source.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunnerTest implements AgentClock, Timers {

    private record Timer(long dueSecond, Runnable task) {}

    private final List<Timer> timers = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private long second;
    private boolean overloaded;
    private Promise<Void> response = Promise.promise();

    private final Runner runner =
            new Runner(new Runner.Settings(this, this, Duration.ofSeconds(5), () -> overloaded), run -> {
                note("start");
                run.onEnd(() -> note("close"));
                response = Promise.promise();
                return run.limit(response::future).transform(done -> {
                    note(done.succeeded() ? "pass" : "timeout");
                    return Future.succeededFuture(Duration.ofSeconds(10));
                });
            });

    @Test
    void aRunEndsAtItsDeadlineAndIsRepeated() {
        runner.startIn(Duration.ofSeconds(1));
        advanceTo(16);
        assertThat(events).containsExactly("start 1", "timeout 6", "close 6", "start 16");
    }

    @Test
    void overloadPostponesADeadlineAndAPeriodicRunButNoRequestedRun() {
        overloaded = true;
        var unused = runner.runSoon();
        advanceTo(26);
        assertThat(events).containsExactly("start 1", "timeout 11", "close 11", "start 26");
    }

    @Test
    void aResponseThatArrivedDuringAPauseCounts() {
        runner.startIn(Duration.ofSeconds(1));
        advanceTo(1);
        second = 29;
        advanceTo(30);
        response.complete();
        assertThat(events).containsExactly("start 1", "pass 30", "close 30");
    }

    @Test
    void requestsDuringARunShareTheNextRun() {
        runner.startIn(Duration.ofSeconds(1));
        advanceTo(1);
        List<Future<Void>> requests = List.of(runner.runSoon(), runner.runSoon());
        response.complete();
        advanceTo(2);
        assertThat(requests).noneMatch(Future::isComplete);
        response.complete();
        assertThat(requests).allMatch(Future::succeeded);
        assertThat(events).containsExactly("start 1", "pass 1", "close 1", "start 2", "pass 2", "close 2");
    }

    @Test
    void stoppingClosesConnectionsAndReportsNothing() {
        Future<Void> request = runner.runSoon();
        advanceTo(1);
        runner.stop();
        response.fail("closed");
        advanceTo(60);
        assertThat(request.succeeded()).isTrue();
        assertThat(events).containsExactly("start 1", "close 1");
    }

    private void note(String event) {
        events.add(event + " " + second);
    }

    private void advanceTo(long end) {
        while (second < end) {
            second++;
            for (Timer timer : List.copyOf(timers)) {
                if (timer.dueSecond() <= second && timers.remove(timer)) {
                    timer.task().run();
                }
            }
        }
    }

    @Override
    public Pending after(long millis, Runnable task) {
        Timer timer = new Timer(second + millis / 1000, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public Instant wall() {
        return Instant.ofEpochSecond(second);
    }

    @Override
    public long nanos() {
        return Duration.ofSeconds(second).toNanos();
    }
}
