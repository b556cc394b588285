package io.quorumwatch.watcher.registered;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.custom.WatcherEvidence;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Picture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The context of one call, copied from the cluster's snapshot. */
final class SnapshotContext implements WatcherContext {

    private record MemberSnapshot(
            String name, String role, boolean responds, boolean serves, OptionalLong lagEntries, Optional<Duration> lag)
            implements Member {}

    private final String name;
    private final Instant now;
    private final boolean serves;
    private final Picture picture;
    private final List<Member> members;
    private final WatcherEvidence evidence = new WatcherEvidence();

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
    public void addEvidence(String key, Object value) {
        evidence.add(key, value);
    }

    Map<String, Object> evidence() {
        return evidence.toMap();
    }
}
