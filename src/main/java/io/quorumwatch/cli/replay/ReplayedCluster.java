package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.logs.LogReader;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One cluster in a replay: turns recorded scrapes and lines into readings and log events. */
final class ReplayedCluster {

    private final ClusterConfig cluster;
    private final LookReader reader;
    private final LogReader logs;
    private final Function<ClusterConfig, WatchPlan> planner;
    private WatchPlan plan;
    private final Supplier<PageParser> newParser;
    /** Families that a page may show and the replay may not see. */
    private final List<String> hidden;

    private final Map<String, MemberConfig> members = new LinkedHashMap<>();
    private final Map<String, PageParser> parsers = new HashMap<>();

    ReplayedCluster(
            ClusterConfig cluster,
            LookReader reader,
            LogReader logs,
            Function<ClusterConfig, WatchPlan> planner,
            Predicate<String> seen) {
        this.cluster = cluster;
        this.reader = reader;
        this.logs = logs;
        this.planner = planner;
        plan = planner.apply(cluster);
        Set<String> families = new TreeSet<>(reader.wantedFamilies());
        this.hidden = families.stream().filter(family -> !seen.test(family)).toList();
        families.removeIf(hidden::contains);
        this.newParser = reader.format().parsers(families, ExpositionLimits.DEFAULT);
        cluster.members().forEach(member -> members.put(member.name(), member));
    }

    /** A member of the recorded configuration keeps its log source. */
    void change(List<MemberConfig> next) {
        members.clear();
        next.forEach(member -> members.put(member.name(), member));
        cluster.members().stream()
                .filter(member -> member.logs() != null)
                .forEach(member -> members.replace(member.name(), member));
        ClusterConfig changed = cluster.withMembers(List.copyOf(members.values()));
        reader.change(changed);
        plan = planner.apply(changed);
    }

    WatchPlan plan() {
        return plan;
    }

    /** Continues from the state of an earlier agent. */
    void resume(ClusterMemory memory, @Nullable StoredPosition stored) {
        Optional.ofNullable(stored).ifPresent(reader::restore);
        reader.resume(memory.at(), memory.standing());
    }

    String name() {
        return cluster.name();
    }

    /** How far apart looks are to be by the configuration. */
    Duration pollEvery() {
        return cluster.pollEvery();
    }

    /** What the look says, or null when it is of no member of this cluster. */
    @Nullable
    MemberReading read(RecordedLook look) {
        return read(look, (scrape, reading) -> {});
    }

    /** Also passes the scrape and its reading to an observer. */
    @Nullable
    MemberReading read(RecordedLook look, BiConsumer<Look, MemberReading> observer) {
        MemberConfig member = members.get(look.member());
        if (member == null) {
            return null;
        }
        List<ClientCheck> checks = look.checks().stream()
                .filter(check -> check.kind() != ClientCheck.Kind.WRITE
                        || cluster.options().writeCheck() != null)
                .toList();
        Look scrape = scrape(member, look).withResponses(look.responses()).withChecks(checks);
        MemberReading reading = reader.read(scrape);
        observer.accept(scrape, reading);
        return reading.signals().isFalse(Signal.IN_GROUP) && hides(look.body()) ? withoutGroup(reading) : reading;
    }

    private Look scrape(MemberConfig member, RecordedLook look) {
        RequestFailure cause = look.cause() == null ? causeFromOlderFields(look) : look.cause();
        if (cause == null) {
            PageResult parsed = parse(member.name(), look.body());
            if (parsed.failure() == null) {
                return new Look(name(), member, look.askedAt(), look.answeredAt(), null, parsed.page(), look.extra())
                        .withProbe(look.probe())
                        .withDate(look.date());
            }
            cause = PageFormat.isAnothers(look.status(), parsed.failure())
                    ? RequestFailure.ofStatus(look.status())
                    : RequestFailure.of(parsed.failure());
        }
        return Look.failed(name(), member, look.askedAt(), look.answeredAt(), cause, look.extra())
                .withExplanation(look.explanation());
    }

    private @Nullable RequestFailure causeFromOlderFields(RecordedLook look) {
        if (look.status() != 0) {
            return reader.format().refusal(look.status()) == null ? null : RequestFailure.ofStatus(look.status());
        }
        return look.failure() == null
                ? null
                : RequestFailure.fromText(look.failure(), look.body().isEmpty() ? null : look.body());
    }

    /** Whether something was taken out of the page: that it does not show a group says nothing then. */
    private boolean hides(String body) {
        return hidden.stream().anyMatch(family -> body.startsWith(family) || body.contains("\n" + family));
    }

    private static MemberReading withoutGroup(MemberReading reading) {
        Signals.Builder signals = new Signals.Builder();
        for (Signal signal : Signal.values()) {
            signals.set(signal, reading.signals().get(signal));
        }
        List.of(Signal.IN_GROUP, Signal.LEADS, Signal.HEARS_LEADER).forEach(signal -> signals.set(signal, Double.NaN));
        return reading.with(signals.build());
    }

    /** What the line says, or null when it says nothing to this cluster. */
    @Nullable
    LogEvent read(RecordedLine line) {
        return logs.read(line.member(), line.text(), line.at());
    }

    /** The event that says that the member's log is read from now on; null if there is no such member. */
    @Nullable
    LogEvent follow(String member, Instant now) {
        MemberConfig config = members.get(member);
        return config == null
                ? null
                : new LogEvent(cluster.name(), member, config.role(), now, now, EventKind.LOG_FOLLOWED, Map.of(), "");
    }

    Set<String> memberNames() {
        return members.keySet();
    }

    /** The members whose logs the configuration says where to find. */
    List<String> membersWithLogs() {
        return cluster.members().stream()
                .filter(member -> member.logs() != null)
                .map(MemberConfig::name)
                .toList();
    }

    private PageResult parse(String member, String body) {
        PageParser parser = parsers.computeIfAbsent(member, name -> newParser.get());
        parser.reset();
        byte[] bytes = PageText.bytes(body);
        // What goes wrong is said again when the page ends.
        var unused = parser.accept(bytes, 0, bytes.length);
        return parser.finish();
    }
}
