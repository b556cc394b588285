package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.Service;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An agent in virtual time, whose members report the signals that a test sets. At first the cluster is idle, and m0 leads. */
final class SignalCluster {

    final VirtualWatch watch;
    final List<Member> members;
    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    static final class Member {
        final String name;
        final Map<String, Double> signals = new HashMap<>();
        final Map<String, Boolean> links = new HashMap<>();
        MemberStatus status = MemberStatus.NONE;
        ScrapeFailure failure;
        private boolean restarted;

        Member(int index) {
            name = "m" + index;
            set("in-group", 1).set("hears-leader", 1).set("leads", index == 0 ? 1 : 0);
            set("term", 1).set("commit-index", 100);
        }

        @CanIgnoreReturnValue
        Member set(String signal, double value) {
            signals.put(signal, value);
            return this;
        }

        void stop() {
            failure = ScrapeFailure.REFUSED;
        }

        void start() {
            failure = null;
            restarted = true;
        }

        private MemberReading reading(String role, Instant at) {
            if (failure != null) {
                return MemberReading.failed("c", name, role, at, at, failure, false);
            }
            Signals.Builder values = new Signals.Builder();
            signals.forEach(values::set);
            MemberReading reading = new MemberReading(
                    "c",
                    name,
                    role,
                    at,
                    at,
                    null,
                    false,
                    restarted,
                    values.build(),
                    Map.copyOf(links),
                    name,
                    null,
                    null,
                    null,
                    null,
                    status,
                    null);
            restarted = false;
            return reading;
        }
    }

    /** The settings are further keys of the cluster, such as {@code "profile: etcd"}. */
    SignalCluster(String settings, int watched) {
        this(settings, watched, Map.of());
    }

    /** With the roles of those members that do not have the default one, by name. */
    SignalCluster(String settings, int watched, Map<String, String> roles) {
        this(VirtualWatch.PROFILES, settings, watched, roles);
    }

    SignalCluster(Profiles profiles, String settings, int watched, Map<String, String> roles) {
        members = IntStream.range(0, watched).mapToObj(Member::new).toList();
        String addresses = members.stream()
                .map(member -> "{name: %s, metrics: 'http://%s:1'%s}"
                        .formatted(
                                member.name,
                                member.name,
                                roles.containsKey(member.name) ? ", role: " + roles.get(member.name) : ""))
                .collect(Collectors.joining(", "));
        String yaml = "clusters: [{name: c, %s, members: [%s]}]".formatted(settings, addresses);
        watch = new VirtualWatch(profiles, VirtualWatch.config(profiles, yaml), now, any -> FamilyFilter.NONE);
    }

    Member member(int index) {
        return members.get(index);
    }

    /** Returns the service after each round of scrapes. */
    @CanIgnoreReturnValue
    List<Service> run(int seconds) {
        List<Service> services = new ArrayList<>();
        for (Instant end = now.plusSeconds(seconds); now.isBefore(end); ) {
            var plan = watch.clusterState().plan();
            now = now.plus(plan.cadence().interval());
            for (int index = 0; index < members.size(); index++) {
                watch.accept(member(index).reading(plan.members().get(index).role(), now));
            }
            services.add(watch.clusterState().service(now));
        }
        return services;
    }

    Incident incident() {
        return watch.incidents().get(watch.incidents().size() - 1);
    }

    boolean hasPaged() {
        return watch.incidents().stream().anyMatch(each -> each.severity().pages());
    }
}
