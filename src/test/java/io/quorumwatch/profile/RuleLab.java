package io.quorumwatch.profile;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.logs.LogReader;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Pages;
import io.quorumwatch.watcher.rule.JudgePanel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/** Evaluates a user profile on metrics and log lines in virtual time. The cluster has the members a and b. */
final class RuleLab {

    private final ClusterConfig cluster;
    private final WatchPlan plan;
    private final LookReader reader;
    private final LogReader logs;
    private final Map<String, Signals> signals = new HashMap<>();
    private JudgePanel panel;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    RuleLab(String profile, String thresholds) throws InvalidConfigException {
        this(List.of(new UserProfile.File(Path.of("mine.yaml"), profile)), thresholds);
    }

    /** The cluster uses the file {@code mine.yaml}. */
    RuleLab(List<UserProfile.File> files, String thresholds) throws InvalidConfigException {
        Profiles profiles = Profiles.load().with(files);
        String config = """
                clusters:
                  - name: kv
                    profile: mine
                    members: [{name: a, metrics: "http://host-a:1"}, {name: b, metrics: "http://host-b:1"}]
                    thresholds: {THRESHOLDS}
                """.replace("THRESHOLDS", thresholds);
        ConfigVocabulary vocabulary = new ProfileVocabulary(profiles, Condition.keysOfClusters(), Limit.ranges());
        cluster = ConfigLoader.parse(config, Path.of("agent.yaml"), vocabulary)
                .clusters()
                .get(0);
        plan = profiles.profile(cluster).plan(cluster);
        reader = profiles.readerFor(cluster);
        logs = profiles.logReaderFor(cluster);
        panel = new JudgePanel(plan);
    }

    WatchPlan plan() {
        return plan;
    }

    /** Scrapes member a once a second; {@code metrics} maps the second to samples separated by semicolons. */
    void scrape(int seconds, IntFunction<String> metrics) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            Page page = Pages.of(metrics.apply(second).replace(';', '\n') + "\n", reader.wantedFamilies());
            MemberReading reading = reader.read(new Look("kv", cluster.members().get(0), now, now, null, page, false));
            signals.put("a", reading.signals());
            var unused = panel.read(reading);
        }
    }

    void scrape(String metrics) {
        scrape(1, second -> metrics);
    }

    void log(String line) {
        var unused = panel.hear(Objects.requireNonNull(logs.read("a", line, now)));
    }

    void logSource(EventKind change) {
        var unused = panel.hear(new LogEvent("kv", "a", "member", now, now, change, Map.of(), ""));
    }

    /** Advances time, evaluating only at the deadlines that the rules announce. */
    void advance(int seconds) {
        Instant end = now.plusSeconds(seconds);
        for (Instant next = panel.nextChange(now); next.isBefore(end); next = panel.nextChange(next)) {
            var unused = panel.judge(next);
        }
        now = end;
    }

    void heartbeat() {
        var unused = panel.judge(now);
    }

    void restartAgent() {
        List<Verdict> before = panel.standing(now);
        panel = new JudgePanel(plan);
        panel.resume(before, now, now);
    }

    /** The verdict about member a, or about the cluster. */
    Verdict verdict(String key) {
        return panel.standing(now).stream()
                .filter(each -> each.condition().equals(key) && !"b".equals(each.subject()))
                .findFirst()
                .orElseThrow();
    }

    /** The severity if the condition fires, the reason if it is unknown, and otherwise its state. */
    String status(String key) {
        Verdict verdict = verdict(key);
        return switch (verdict.state()) {
            case FIRING -> verdict.severity().word();
            case UNKNOWN -> verdict.reason();
            default -> verdict.state().word();
        };
    }

    BlindSpot blindSpot(String key) {
        return BlindSpots.ofVerdicts(plan, List.of(verdict(key)), signals).get(0);
    }
}
