package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A change of a setting that determines the group is half finished: a server has restarted into a new group, and others are in its old one. */
public final class SettingsDiagnosis implements Diagnosis {

    private static final String CHANGING = "settings-changing";

    /** Other explanations of servers that run without bonds to each other. */
    private static final Set<String> SUPERSEDED =
            Set.of(Cause.WRONG_GROUP, "network-partition", "split-brain", "split-at-start");

    private record Change(List<String> changed, List<String> remaining) {

        Fact fact() {
            return Fact.observed(() -> "in another group since a restart: " + String.join(", ", changed)
                    + "; still in the former group: " + String.join(", ", remaining));
        }
    }

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return find(file).stream()
                .map(change -> Hypothesis.proven(
                        CHANGING,
                        null,
                        List.of(change.fact()),
                        () -> Step.of(CHANGING)
                                .with("starting", starting(file, change))
                                .with("changed", change.changed())
                                .with("remaining", change.remaining())))
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        return SUPERSEDED.contains(other.cause())
                ? find(file).map(Change::fact).stream().toList()
                : List.of();
    }

    /** A server that is alone with a wrong setting may never finish starting, and only its own restart undoes that. */
    private static List<String> starting(CaseFile file, Change change) {
        return names(
                file.committee().stream()
                        .map(server -> server.history().observed())
                        .toList(),
                server -> change.changed().contains(server.name())
                        && server.signals().isFalse(Signal.IN_GROUP));
    }

    /** The latest move gives the direction, so that going back is a change like any other. A server that never had a bond is no part of it. */
    private static Optional<Change> find(CaseFile file) {
        List<ObservedMember> servers = file.committee().stream()
                .map(server -> server.history().observed())
                .filter(server -> server.participation().everLinked() && group(server) != null)
                .toList();
        return servers.stream()
                .filter(SettingsDiagnosis::movedAtLastStart)
                .max(Comparator.comparing(
                        server -> Objects.requireNonNull(server.lifecycle().startedAt())))
                .map(latest -> new Change(
                        names(servers, server -> Objects.equals(group(server), group(latest))),
                        names(servers, server -> !Objects.equals(group(server), group(latest)))))
                .filter(change -> !change.remaining().isEmpty());
    }

    private static boolean movedAtLastStart(ObservedMember server) {
        Instant started = server.lifecycle().startedAt();
        Instant moved = server.participation().groupSince();
        return started != null && moved != null && !moved.isBefore(started);
    }

    /** Not every scrape identifies the group, but only a restart can change it. */
    private static @Nullable String group(ObservedMember server) {
        MemberReading last = server.lastSuccess();
        boolean current = (last != null && last.group() != null)
                || server.lifecycle().startedAt() == null
                || movedAtLastStart(server);
        return current ? server.participation().group() : null;
    }

    private static List<String> names(List<ObservedMember> servers, Predicate<ObservedMember> filter) {
        return servers.stream().filter(filter).map(ObservedMember::name).toList();
    }
}
