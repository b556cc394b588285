package io.quorumwatch.profile.logs;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.RefusalReason;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.definition.LineRule;
import io.quorumwatch.profile.definition.LogRules;
import io.quorumwatch.profile.definition.OwnInstance;
import io.quorumwatch.source.logs.EventReader;
import io.quorumwatch.source.logs.line.LineParser;
import io.quorumwatch.source.logs.line.LogLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says by a profile what the lines of one cluster's logs mean. The same lines give the same events. Not for use by several threads
 * at once.
 *
 * <p>One process may serve several instances and is in several groups: lines about another instance, or about a group that is known
 * not to be the committee's, give no event.
 */
public final class LogReader implements EventReader {

    /** Starts the name of an event from before its log was followed. */
    public static final String EARLIER = "earlier-";

    /** By so many lines each instance in a process would have been spoken of: every one writes some for each round. */
    private static final int ENOUGH_LINES = 20;

    private final LogRules rules;
    private final Map<String, LineClassifier> classifiersByRole = new HashMap<>();
    private final Map<String, LineClassifier> reasonClassifiersByRole = new HashMap<>();
    private final String watched;
    private final Predicate<String> anothersInstance;
    private OwnInstance instance;
    private final PeerDirectory peers = new PeerDirectory();
    private final Map<String, Committee> committees = new HashMap<>();
    private final Map<String, MemberConfig> members = new HashMap<>();
    private final Map<String, WriterClock> clocks = new HashMap<>();
    private @Nullable String configuredGroup;
    private @Nullable String startMarker;

    private long lines;
    private long unstructured;

    /**
     * @param anothersInstance whether an instance that lines speak of is another cluster's
     */
    public LogReader(LogRules rules, ClusterConfig cluster, Predicate<String> anothersInstance) {
        this.rules = rules;
        this.watched = cluster.name();
        this.anothersInstance = anothersInstance;
        this.instance = new OwnInstance(cluster, anothersInstance, ENOUGH_LINES);
        take(cluster);
    }

    @Override
    public void change(ClusterConfig cluster) {
        if (!instance.isOf(cluster)) {
            // What was learnt is about the groups of the one before.
            instance = new OwnInstance(cluster, anothersInstance, ENOUGH_LINES);
            committees.clear();
        }
        take(cluster);
        committees.keySet().retainAll(members.keySet());
        clocks.keySet().retainAll(members.keySet());
        peers.keepOnly(members.keySet());
    }

    private void take(ClusterConfig cluster) {
        configuredGroup = cluster.parameters().text("group");
        members.clear();
        cluster.members().forEach(member -> members.put(member.name(), member));
    }

    /** What is known of a member's groups from its own log. */
    private static final class Committee {
        private @Nullable String group;

        /** Whether it has told of another instance's committee. */
        private boolean elsewhere;
    }

    /**
     * What the line means, or null when it means nothing to this cluster.
     *
     * @param member whose log it stands in, one of the cluster's
     * @param line the line as it was written, without its end
     * @param readAt when it was read; an event's time is never later
     */
    @Override
    public @Nullable LogEvent read(String member, String line, Instant readAt) {
        LogLine parsed = LineParser.parse(line);
        lines++;
        unstructured += parsed.structured() ? 0 : 1;
        MemberConfig config = members.get(member);
        if (config == null) {
            return null;
        }
        LineRule rule = ruleOf(parsed, config);
        if (rule == null) {
            return fatalError(config, parsed, readAt);
        }
        Map<String, String> fields = fields(parsed);
        String lineInstance = fields.get(LogRules.INSTANCE);
        if (lineInstance != null) {
            instance.told(Set.of(lineInstance));
            if (!lineInstance.equals(instance.name())) {
                committeeOf(member).elsewhere |= fields.containsKey(LogRules.COMMITTEE_GROUP);
                return null;
            }
        }
        learn(member, rule.kind(), fields);
        if (aboutAnotherGroup(member, fields.get(LogRules.GROUP))) {
            return null;
        }
        String peer = fields.get(LogRules.PEER);
        if (peer != null) {
            fields.put(LogRules.PEER, peers.nameOf(peer));
        }
        LineRule reason = RefusalReason.REFUSALS.contains(rule.kind()) ? reasonOf(parsed, config) : null;
        if (reason != null) {
            fields.put(RefusalReason.FIELD, reason.kind().word());
        }
        return new LogEvent(
                watched,
                member,
                config.role(),
                time(member, parsed, readAt),
                readAt,
                rule.kind(),
                fields,
                parsed.whole(),
                rule.name());
    }

    private @Nullable LineRule ruleOf(LogLine line, MemberConfig member) {
        return classifier(classifiersByRole, member.role(), kind -> true).ruleOf(line);
    }

    private @Nullable LineRule reasonOf(LogLine refusal, MemberConfig member) {
        return classifier(reasonClassifiersByRole, member.role(), RefusalReason.REASONS::contains)
                .ruleOf(refusal);
    }

    private LineClassifier classifier(Map<String, LineClassifier> byRole, String role, Predicate<EventKind> kinds) {
        LineClassifier classifier = byRole.get(role);
        if (classifier == null) {
            classifier = new LineClassifier(rules.lines().stream()
                    .filter(rule -> kinds.test(rule.kind()) && !rule.notRoles().contains(role))
                    .toList());
            byRole.put(role, classifier);
        }
        return classifier;
    }

    /** Makes followers read each log back to its member's last start. */
    public LogReader readingBack() {
        startMarker = rules.lines().stream()
                .filter(rule -> rule.kind() == EventKind.NODE_UP)
                .map(LineRule::words)
                .findFirst()
                .orElse(null);
        return this;
    }

    @Override
    public @Nullable String startMarker() {
        return startMarker;
    }

    /** The events have names of their own, so that no other rule takes an old line for a current one. */
    @Override
    public List<LogEvent> readEarlier(String member, List<String> earlier, Instant readAt) {
        MemberConfig config = members.get(member);
        List<LogEvent> events = new ArrayList<>();
        for (String line : earlier) {
            LogLine parsed = LineParser.parse(line);
            LineRule rule = config == null ? null : ruleOf(parsed, config);
            Instant at = parsed.at();
            if (config != null && rule != null && at != null) {
                events.add(new LogEvent(
                        watched,
                        member,
                        config.role(),
                        Instants.earlier(at, readAt),
                        readAt,
                        EventKind.CUSTOM,
                        fields(parsed),
                        parsed.whole(),
                        EARLIER + rule.name()));
            }
        }
        return events;
    }

    /** Searches the whole line, because structured logs put the error in a field. */
    private @Nullable LogEvent fatalError(MemberConfig member, LogLine line, Instant readAt) {
        for (String error : rules.fatalErrors()) {
            if (line.whole().contains(error)) {
                return new LogEvent(
                        watched,
                        member.name(),
                        member.role(),
                        time(member.name(), line, readAt),
                        readAt,
                        EventKind.CUSTOM,
                        Map.of(),
                        error,
                        LogEvent.FATAL_ERROR);
            }
        }
        return null;
    }

    private Instant time(String member, LogLine line, Instant readAt) {
        Instant written = line.at();
        return written == null || written.isAfter(readAt)
                ? readAt
                : clocks.computeIfAbsent(member, name -> new WriterClock()).ours(written, readAt);
    }

    private Map<String, String> fields(LogLine line) {
        Map<String, String> fields = new HashMap<>();
        rules.fields().forEach((name, keys) -> {
            String value = first(line, keys);
            if (value != null) {
                fields.put(name, value);
            }
        });
        return fields;
    }

    private static @Nullable String first(LogLine line, List<String> keys) {
        for (String key : keys) {
            String value = line.field(key);
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    private void learn(String member, EventKind kind, Map<String, String> fields) {
        String peer = fields.get(LogRules.PEER);
        if (kind == EventKind.NODE_UP && peer != null) {
            peers.told(member, peer);
        }
        String group = fields.get(LogRules.COMMITTEE_GROUP);
        if (group != null) {
            committeeOf(member).group = group;
        }
    }

    private Committee committeeOf(String member) {
        return committees.computeIfAbsent(member, name -> new Committee());
    }

    /** Who has told of another instance's committee, and of no group of ours, is in none of ours. */
    private boolean aboutAnotherGroup(String member, @Nullable String group) {
        if (group == null) {
            return false;
        }
        Committee learned = committees.get(member);
        String ours = configuredGroup != null ? configuredGroup : learned == null ? null : learned.group;
        return ours == null ? learned != null && learned.elsewhere : !PeerDirectory.sameIdentity(ours, group);
    }

    /** Lines read since the start. */
    public long lines() {
        return lines;
    }

    /** Lines among them that are in no known format: stack traces, and what is broken. */
    @Override
    public long unstructured() {
        return unstructured;
    }
}
