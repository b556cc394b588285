package io.quorumwatch.measure;

import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.WorkDirectory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Times the advice and the reservation for a host that runs one member of each of 300 clusters. */
final class HostMeasure implements Measure {

    private static final String HOST = "/api/v1/hosts/db-1";
    private static final String TOKEN = "benchmark";
    private static final Duration TARGET = Duration.ofSeconds(2);

    @Override
    public String name() {
        return "host";
    }

    @Override
    public List<Row> rows(Effort effort) {
        int clusters = effort.pick(300, 30);
        try (WorkDirectory files = WorkDirectory.create("host");
                ManyTargets targets = ManyTargets.startSmall(clusters);
                MeasuredAgent agent =
                        new MeasuredAgent(configuration(targets.addresses(), files.write("token", TOKEN)))) {
            agent.awaitReady();
            HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            HttpRequest advice = request(agent, "/safe-to-restart").build();
            HttpRequest reserve = request(agent, "/reservation")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"for\": \"5m\", \"holder\": \"benchmark\", \"silence\": true}"))
                    .build();
            var unused = Eventually.found(
                    "a first approval", MeasuredAgent.TIMEOUT, () -> status(client, advice) == 200 ? advice : null);
            return List.of(
                    time("Advice for a host with %d clusters".formatted(clusters), client, advice, 200),
                    time("Reservation of that host", client, reserve, 201));
        }
    }

    private static Row time(String measure, HttpClient client, HttpRequest request, int approved) {
        List<Duration> times = new ArrayList<>();
        int approvals = 0;
        for (int i = 0; i < 5; i++) {
            Passage.of(Duration.ofSeconds(3));
            long startNanos = System.nanoTime();
            approvals += status(client, request) == approved ? 1 : 0;
            times.add(Duration.ofNanos(System.nanoTime() - startNanos));
        }
        Collections.sort(times);
        Duration median = times.get(times.size() / 2);
        return Row.withGoal(
                measure,
                "median %d ms, longest %d ms, %d of %d approved"
                        .formatted(median.toMillis(), Collections.max(times).toMillis(), approvals, times.size()),
                "< " + TARGET.toSeconds() + " s, all approved",
                median.compareTo(TARGET) < 0 && approvals == times.size(),
                "18 kB mock targets at 10 s; each request scrapes and checks every member");
    }

    private static int status(HttpClient client, HttpRequest request) {
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private static HttpRequest.Builder request(MeasuredAgent agent, String suffix) {
        return HttpRequest.newBuilder(agent.http().base().resolve(HOST + suffix))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/json")
                .timeout(MeasuredAgent.TIMEOUT);
    }

    /** Clusters of three members, one on each of the hosts db-0 to db-2. */
    static String configuration(List<String> addresses, Path token) {
        StringBuilder text = new StringBuilder(
                "http: {listen: '127.0.0.1:0', write-token-file: '%s'}%nagent: {id: measured, journal-directory: journal}%nclusters:%n"
                        .formatted(token));
        for (int i = 0; i < addresses.size(); i++) {
            int member = i % EtcdPage.MEMBERS;
            if (member == 0) {
                text.append("  - name: cluster-%d%n    profile: etcd%n    poll-every: 10s%n    members:%n"
                        .formatted(i / EtcdPage.MEMBERS));
            }
            text.append("      - {name: m%d, host: db-%d, metrics: 'http://%s'}%n"
                    .formatted(member, member, addresses.get(i)));
        }
        return text.toString();
    }
}
