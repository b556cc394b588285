package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.example.ClusterFollower;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class SubscriptionLifetimeVertxTest {

    private final List<ClusterReport> reports = new CopyOnWriteArrayList<>();

    @Test
    void aFailedStartEndsTheSubscription(Vertx vertx) {
        var deployment = vertx.deployVerticle(context -> {
            ClusterSubscription.open(vertx, "kv", reports::add);
            return Future.failedFuture("a bug");
        });
        assertThatThrownBy(deployment::await).hasMessage("a bug");

        FakeCluster.serving(vertx, "kv", "n1").goDown("kv is down.").await();

        assertThat(reports).allMatch(report -> ClusterReport.NO_AGENT.equals(report.reason()));
    }

    @Test
    void aSubscriptionOfAnUndeployedVerticleGetsNothing(Vertx vertx) {
        Promise<Context> verticle = Promise.promise();
        vertx.deployVerticle(context -> {
                    verticle.complete(context);
                    return Future.succeededFuture();
                })
                .compose(vertx::undeploy)
                .await();
        Promise<ClusterSubscription> opened = Promise.promise();
        verticle.future()
                .await()
                .runOnContext(now -> opened.complete(ClusterSubscription.open(vertx, "kv", reports::add)));
        opened.future().await();

        FakeCluster.serving(vertx, "kv", "n1").goDown("kv is down.").await();

        assertThat(reports).isEmpty();
    }

    @Test
    void aChangeCanBeFollowedByClosingVertx() {
        Vertx vertx = Vertx.vertx();
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        ClusterSubscription.open(vertx, "kv", reports::add);

        kv.goDown("kv is down.").compose(done -> vertx.close()).await();

        assertThat(reports).hasSize(2);
    }

    @Test
    void theExceptionOfAListenerReachesTheHost(Vertx vertx) {
        Promise<Throwable> reported = Promise.promise();
        vertx.exceptionHandler(reported::tryComplete);

        var unused = FakeCluster.serving(vertx, "kv", "n1").stopServing().onSuccess(done -> {
            throw new IllegalStateException("listener");
        });

        assertThat(reported.future().await()).hasMessage("listener");
    }

    @Test
    void aSubscriberAndTheFakeWorkWithoutTheInternalApi(Vertx vertx) throws Exception {
        Object scenario = new WithoutInternals()
                .loadClass(Scenario.class.getName())
                .getConstructor()
                .newInstance();

        assertThat(Function.class.getMethod("apply", Object.class).invoke(scenario, vertx))
                .isEqualTo(List.of("SERVING: no incident", "NOT_SERVING: kv is down."));
    }

    public static final class Scenario implements Function<Vertx, List<String>> {
        @Override
        public List<String> apply(Vertx vertx) {
            List<String> lines = new CopyOnWriteArrayList<>();
            FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
            String deployment =
                    vertx.deployVerticle(new ClusterFollower(lines::add)).await();
            kv.goDown("kv is down.").await();
            vertx.undeploy(deployment).await();
            kv.serve("n1").await();
            return lines;
        }
    }

    /** Loads the library again, as if Vert.x had removed its internal packages. */
    private static final class WithoutInternals extends ClassLoader {

        WithoutInternals() {
            super(VertxInternals.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.matches("io\\.vertx\\..*\\b(impl|internal)\\..*")) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.quorumwatch.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
