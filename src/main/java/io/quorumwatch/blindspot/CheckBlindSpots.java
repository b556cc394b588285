package io.quorumwatch.blindspot;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.check.CheckSpec;
import io.quorumwatch.source.check.Protocol;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the client checks that are denied, turned off, not available or never run. */
public final class CheckBlindSpots {

    /** Every check starts with its member's first scrapes. */
    private static final Duration FIRST_RESULT = Duration.ofSeconds(30);

    /**
     * What a profile declares about its checks.
     *
     * @param withoutWrites what goes unnoticed without {@code write-check}; null if the profile names nothing
     */
    public record Declared(List<CheckSpec> checks, @Nullable String withoutWrites) {

        static Declared in(Catalogue catalogue) {
            return catalogue.section(Declared.class, (layers, unused) -> new Declared(List.of(), null));
        }

        Optional<CheckSpec> check(ClientCheck.Kind kind) {
            return checks.stream().filter(check -> check.kind() == kind).findFirst();
        }
    }

    private CheckBlindSpots() {}

    /** The checks that the configuration asks for. One that needs optional credentials is not among them, unless it writes. */
    public static List<ClientCheck.Kind> expected(Catalogue catalogue, ClusterConfig cluster) {
        return Declared.in(catalogue).checks().stream()
                .filter(check -> check.kind() == ClientCheck.Kind.WRITE
                        ? cluster.options().writeCheck() != null
                        : cluster.options().probeEvery() != null
                                && !check.needsCredentials()
                                && check.protocol() != Protocol.GRPC)
                .map(CheckSpec::kind)
                .sorted()
                .toList();
    }

    /** What a declared check needs in order to run. */
    public static String requirements(Catalogue catalogue, ClientCheck.Kind kind) {
        CheckSpec check = Declared.in(catalogue).check(kind).orElseThrow();
        List<String> needs = new ArrayList<>();
        if (!check.ports().isEmpty()) {
            needs.add("a port from the parameter or signal " + String.join(" or ", check.ports()));
        }
        if (check.when() != null) {
            needs.add("a member whose signal " + check.when() + " is 1");
        }
        if (!check.http().skipped().isEmpty()) {
            needs.add(
                    "a response other than " + String.join(" or ", check.http().skipped()));
        }
        return "It needs " + (needs.isEmpty() ? "a member that responds" : String.join(", and ", needs)) + ".";
    }

    /** What goes unnoticed without {@code write-check}; null if the profile names nothing. */
    public static @Nullable String withoutWrites(Catalogue catalogue) {
        return Declared.in(catalogue).withoutWrites();
    }

    public static List<BlindSpot> of(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        String cluster = state.plan().watched();
        List<String> conditions = BlindSpots.keys(Condition.NO_SERVING_MEMBER);
        boolean writes = state.plan().cluster().options().writeCheck() != null;
        Declared declared = Declared.in(state.plan().catalogue());
        String hidden = declared.withoutWrites();
        Optional<CheckSpec> write = declared.check(ClientCheck.Kind.WRITE);
        if (!writes && hidden != null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    conditions,
                    "writes are not checked: " + hidden.strip(),
                    write.orElseThrow().protocol() == Protocol.POSTGRES
                            ? "Set `write-check` on the cluster, with the `basic-auth` of a PostgreSQL role."
                            : "Set `write-check: true` on the cluster."));
        } else if (writes && write.isEmpty()) {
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
