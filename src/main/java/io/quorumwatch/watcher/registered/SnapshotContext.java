package io.quorumwatch.watcher.registered;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Picture;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** The context of one call, copied from the cluster's snapshot. */
final class SnapshotContext implements WatcherContext {

    private static final Pattern EVIDENCE_NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");
    private static final int MAX_EVIDENCE = 16;
    private static final int MAX_TEXT_LENGTH = 300;

    /** The agent draws conclusions from evidence with these names. */
    private static final Set<String> RESERVED = Set.of(
            Figures.RECOVERING,
            Figures.CLUSTER_SERVING,
            Figures.TIMES,
            Figures.STANDS_UNTIL,
            Figures.ROUNDS_FINALIZED,
            "severity");

    private record MemberSnapshot(
            String name, String role, boolean responds, boolean serves, OptionalLong lagEntries, Optional<Duration> lag)
            implements Member {}

    private final String name;
    private final Instant now;
    private final boolean serves;
    private final Picture picture;
    private final List<Member> members;
    private final Map<String, Object> evidence = new HashMap<>();

    SnapshotContext(ClusterSnapshot cluster, Instant now) {
        this.now = now;
        name = cluster.name();
        serves = cluster.state().service(now).serves();
        picture = cluster.state().picture(now);
        members = cluster.state().members().stream()
                .map(member -> member(cluster, member))
                .toList();
    }

    private Member member(ClusterSnapshot cluster, ObservedMember member) {
        Verdict lagging = cluster.table().verdict(Condition.MEMBER_LAGGING.key(), member.name());
        boolean measured = lagging != null && lagging.state() != VerdictState.UNKNOWN;
        double entries = lagging != null && measured ? lagging.number(Figures.LAG_ENTRIES) : Double.NaN;
        double seconds = lagging != null && measured ? lagging.number(Figures.LAG_SECONDS) : Double.NaN;
        return new MemberSnapshot(
                member.name(),
                member.config().role(),
                picture.presence(member.name()).responds(),
                cluster.state().serving(member.name(), now).serves(),
                Double.isNaN(entries) ? OptionalLong.empty() : OptionalLong.of(Math.round(entries)),
                Double.isNaN(seconds) ? Optional.empty() : Optional.of(Duration.ofMillis(Math.round(seconds * 1000))));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public boolean serves() {
        return serves;
    }

    @Override
    public boolean hasQuorum() {
        return picture.quorum().isHeld();
    }

    @Override
    public Optional<String> leader() {
        return Optional.ofNullable(picture.leadership().leader());
    }

    @Override
    public List<Member> members() {
        return members;
    }

    @Override
    public synchronized void addEvidence(String key, Object value) {
        if (!EVIDENCE_NAME.matcher(key).matches() || RESERVED.contains(key)) {
            throw new IllegalArgumentException("the evidence name '" + key
                    + "' is reserved, or has other characters than lower-case letters, digits and underscores");
        }
        if (evidence.size() == MAX_EVIDENCE && !evidence.containsKey(key)) {
            throw new IllegalArgumentException("a result can have at most " + MAX_EVIDENCE + " facts");
        }
        evidence.put(key, plain(value));
    }

    synchronized Map<String, Object> evidence() {
        return Map.copyOf(evidence);
    }

    /** Evidence is sent as JSON and persisted, so it must be small and immutable. */
    private static Object plain(Object value) {
        if (value instanceof Boolean || value instanceof Integer || value instanceof Long) {
            return value;
        }
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number.doubleValue();
        }
        String text = String.valueOf(value);
        // Without the mark, a command could act on a path that is only the start of the real one.
        boolean cut = text.codePointCount(0, text.length()) > MAX_TEXT_LENGTH;
        return (cut ? text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH - 1)) + "…" : text)
                .codePoints()
                .map(character -> Character.isISOControl(character) ? ' ' : character)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
