package io.quorumwatch.cli.replay;

import io.quorumwatch.cli.demo.simulation.CommitteeEvent;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.cli.demo.simulation.MemberLog;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.cli.demo.simulation.TestOptions;
import io.quorumwatch.cli.demo.simulation.VirtualLooks;
import io.quorumwatch.cli.demo.simulation.VirtualLooks.VirtualLook;
import io.quorumwatch.profile.definition.Profile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The judges and the incident desk on a simulated committee, its pages and its logs, in virtual time. */
final class SimulatedWatch extends VirtualWatch {

    static final Instant START = Instant.parse("2026-11-21T05:46:00Z");

    private final Deque<CommitteeEvent> said = new ArrayDeque<>();
    private final SimulatedCommittee committee;
    private final VirtualLooks looks;
    private final boolean readsLogs;

    /** The metric families that the members' pages have. */
    enum Names {
        /** Those that operators' documents promise, and those of the real library. */
        ALL,
        /** Those that operators' documents promise. */
        DOCUMENTED,
        /** Those of the real library. */
        REAL;

        private FamilyFilter filter(Profile profile) {
            Set<String> documented = profile.documentedFamilies();
            return switch (this) {
                case ALL -> FamilyFilter.NONE;
                case DOCUMENTED -> new FamilyFilter(null, documented);
                case REAL -> new FamilyFilter(Pattern.compile("^(" + String.join("|", documented) + ")$"), null);
            };
        }
    }

    /** A committee that has been watched since its start. */
    SimulatedWatch(int members, long seed, boolean readsLogs) {
        this(members, seed, readsLogs, Names.ALL);
    }

    SimulatedWatch(int members, long seed, boolean readsLogs, Names names) {
        this(TestOptions.withSeed(CommitteeOptions.demo().withMembers(members), seed), readsLogs, names);
    }

    private SimulatedWatch(CommitteeOptions options, boolean readsLogs, Names names) {
        super(config(options, readsLogs), START, names::filter);
        this.readsLogs = readsLogs;
        committee = new SimulatedCommittee(options, START, said::add);
        looks = new VirtualLooks(committee);

        follow();
    }

    private void follow() {
        if (readsLogs) {
            committee.options().roles().keySet().forEach(this::follow);
        }
    }

    @Override
    void agentRestarts() {
        super.agentRestarts();
        follow();
    }

    private static String config(CommitteeOptions options, boolean readsLogs) {
        StringBuilder yaml = new StringBuilder(
                "clusters:\n  - name: " + CommitteeOptions.INSTANCE
                        + "\n    profile: zipnet\n    parameters: {round-period: 3s, round-deadline: 15s, expected-clients: 2}\n    members:\n");
        for (String name : options.roles().keySet()) {
            yaml.append("      - {name: ")
                    .append(name)
                    .append(", role: ")
                    .append(options.roles().get(name))
                    .append(", metrics: \"http://127.0.0.1/")
                    .append(name)
                    .append(readsLogs ? "\", logs: {file: " + name + ".log}}\n" : "\"}\n");
        }
        return yaml.toString();
    }

    SimulatedCommittee committee() {
        return committee;
    }

    /** The member that leads now by its own knowledge. */
    String leader() {
        return committee.leader().orElseThrow();
    }

    /** All others. */
    List<String> followers() {
        List<String> followers = new ArrayList<>(committee.members());
        followers.remove(leader());
        return followers;
    }

    String follower() {
        return followers().get(0);
    }

    void inject(Fault fault, String... members) {
        committee.inject(fault, committee.targets(fault, List.of(members)).toArray(String[]::new));
    }

    /** Looks once a second for so long, and reads what the members write meanwhile. */
    void watchFor(Duration duration) {
        looks.lookFor(duration, this::look);
    }

    private void look(VirtualLook look) {
        while (!said.isEmpty() && !said.peek().at().isAfter(look.answeredAt())) {
            CommitteeEvent event = said.remove();
            if (readsLogs) {
                read(new RecordedLine(event.at(), event.member(), MemberLog.line(event)));
            }
        }
        String body = look.answer().body();
        look(RecordedLooks.of(
                1,
                look.at(),
                look.answeredAt(),
                look.member(),
                look.answer().failure(),
                look.answer().failure() == null ? 200 : 0,
                body == null ? "" : body,
                false));
    }
}
