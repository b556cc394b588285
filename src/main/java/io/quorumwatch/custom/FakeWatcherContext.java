package io.quorumwatch.custom;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The context for one call of a {@link Watcher} in a test. It begins as a cluster that serves and has a quorum, with no leader and no
 * members. It validates evidence as the agent does.
 */
public final class FakeWatcherContext implements WatcherContext {

    private final String name;
    private final WatcherEvidence evidence = new WatcherEvidence();
    private volatile Instant now = Instant.now();
    private volatile boolean serves = true;
    private volatile boolean quorum = true;
    private volatile @Nullable String leader;
    private volatile List<Member> members = List.of();

    public FakeWatcherContext(String name) {
        this.name = name;
    }

    public FakeWatcherContext setNow(Instant now) {
        this.now = now;
        return this;
    }

    public FakeWatcherContext setServes(boolean serves) {
        this.serves = serves;
        return this;
    }

    public FakeWatcherContext setQuorum(boolean quorum) {
        this.quorum = quorum;
        return this;
    }

    public FakeWatcherContext setLeader(@Nullable String leader) {
        this.leader = leader;
        return this;
    }

    public FakeWatcherContext setMembers(List<? extends Member> members) {
        this.members = List.copyOf(members);
        return this;
    }

    /** Returns what the watcher has added, as the agent would store it. */
    public Map<String, Object> evidence() {
        return evidence.toMap();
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
        return quorum;
    }

    @Override
    public Optional<String> leader() {
        return Optional.ofNullable(leader);
    }

    @Override
    public List<Member> members() {
        return members;
    }

    @Override
    public void addEvidence(String key, Object value) {
        evidence.add(key, value);
    }
}
