package io.quorumwatch.health.blindspot;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the client checks that are denied, turned off, not available or never run. */
public final class CheckBlindSpots {

    /** Every check starts with its member's first scrapes. */
    private static final Duration FIRST_RESULT = Duration.ofSeconds(30);

    private CheckBlindSpots() {}

    /** The checks that the configuration asks for. One that needs optional credentials is not among them, unless it writes. */
    public static List<ClientCheck.Kind> expected(Catalogue catalogue, ClusterConfig cluster) {
        return Stream.of(ClientCheck.Kind.values())
                .filter(kind -> isExpected(kind, declared(catalogue, kind), cluster))
                .toList();
    }

    private static boolean isExpected(ClientCheck.Kind kind, @Nullable ProfileNode check, ClusterConfig cluster) {
        if (check == null) {
            return false;
        }
        if (kind == ClientCheck.Kind.WRITE) {
            return cluster.options().writeCheck() != null;
        }
        boolean optional = check.get("needs-credentials").flag()
                || "grpc".equals(check.get("protocol").optionalText());
        return cluster.options().probeEvery() != null && !optional;
    }

    /** What a declared check needs in order to run. */
    public static String requirements(Catalogue catalogue, ClientCheck.Kind kind) {
        ProfileNode check = Objects.requireNonNull(declared(catalogue, kind));
        List<String> needs = new ArrayList<>();
        if (check.has("port")) {
            needs.add("a port from the parameter or signal "
                    + String.join(" or ", check.get("port").texts()));
        }
        if (check.has("when")) {
            needs.add("a member whose signal " + check.get("when").text() + " is 1");
        }
        if (check.has("skipped")) {
            needs.add("a response other than "
                    + String.join(" or ", check.get("skipped").texts()));
        }
        return "It needs " + (needs.isEmpty() ? "a member that responds" : String.join(", and ", needs)) + ".";
    }

    /** What goes unnoticed without {@code write-check}; null if the profile names nothing. */
    public static @Nullable String withoutWrites(Catalogue catalogue) {
        ProfileNode write = write(catalogue);
        return write == null ? null : write.get("blind-spot").optionalText();
    }

    private static boolean needsLogin(Catalogue catalogue) {
        ProfileNode write = write(catalogue);
        return write != null && "postgres".equals(write.get("protocol").optionalText());
    }

    private static @Nullable ProfileNode write(Catalogue catalogue) {
        return declared(catalogue, ClientCheck.Kind.WRITE);
    }

    private static @Nullable ProfileNode declared(Catalogue catalogue, ClientCheck.Kind kind) {
        return catalogue.runbook().stream()
                .map(file -> file.get("checks").get(kind.word()))
                .filter(ProfileNode::isMap)
                .reduce((base, later) -> later)
                .orElse(null);
    }

    public static List<BlindSpot> of(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        String cluster = state.plan().watched();
        List<String> conditions = BlindSpots.keys(Condition.NO_SERVING_MEMBER);
        boolean writes = state.plan().cluster().options().writeCheck() != null;
        String hidden = withoutWrites(state.plan().catalogue());
        if (!writes && hidden != null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    conditions,
                    "writes are not checked: " + hidden.strip(),
                    needsLogin(state.plan().catalogue())
                            ? "Set `write-check` on the cluster, with the `basic-auth` of a PostgreSQL role."
                            : "Set `write-check: true` on the cluster."));
        } else if (writes && write(state.plan().catalogue()) == null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    conditions,
                    "the profile has no write check",
                    "Remove `write-check`, or declare the check in a custom profile."));
        }
        for (ObservedMember member : state.members()) {
            for (ClientCheck check : member.checks()) {
                if (check.outcome() == ClientCheck.Outcome.DENIED) {
                    spots.add(
                            new BlindSpot(
                                    cluster,
                                    member.name(),
                                    conditions,
                                    "the " + check.kind().word() + " check is denied: " + check.error(),
                                    "Give the agent the credentials, permissions and port that the profile's manual page lists."));
                }
            }
        }
        spots.addAll(neverRun(state, conditions));
        return spots;
    }

    private static List<BlindSpot> neverRun(ClusterState state, List<String> conditions) {
        if (state.members().stream().noneMatch(CheckBlindSpots::isDue)) {
            return List.of();
        }
        Catalogue catalogue = state.plan().catalogue();
        return expected(catalogue, state.plan().cluster()).stream()
                .filter(kind -> state.members().stream().noneMatch(member -> member.hasRun(kind)))
                .map(kind -> new BlindSpot(
                        state.plan().watched(),
                        null,
                        conditions,
                        "the " + kind.word() + " check has never run",
                        requirements(catalogue, kind)))
                .toList();
    }

    private static boolean isDue(ObservedMember member) {
        Instant first = member.connectivity().firstSuccessAt();
        MemberReading last = member.lastSuccess();
        return first != null && last != null && last.answeredAt().isAfter(first.plus(FIRST_RESULT));
    }
}
