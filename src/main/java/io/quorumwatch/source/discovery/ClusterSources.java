package io.quorumwatch.source.discovery;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sources of one cluster, asked again and again. Used from one context only. */
final class ClusterSources {

    /** Files on a network may hang. What is known stays, and nothing else is begun meanwhile. */
    private static final Duration FILES_WITHIN = Duration.ofSeconds(10);

    private static final Duration DNS_WHILE_INCOMPLETE = Duration.ofSeconds(2);

    private final Roster roster = new Roster();
    private final DiscoverConfig config;
    private final TargetReader targets;
    private final DiscoverySettings settings;
    private final Vertx vertx;
    private final WorkerExecutor disk;
    private final Runnable changed;
    private final PollLoop fileLoop;
    private final PollLoop dnsLoop;
    private final Alarm filesLate;
    private final FileSource fileSource;
    private final @Nullable PodTable podTable;
    private final @Nullable PodSource podSource;
    private final @Nullable StatefulSetSource setSource;
    private @Nullable Found pods;
    private @Nullable NameServer server;
    private @Nullable DnsSource dnsSource;
    private @Nullable Found files;
    private @Nullable Found dns;
    private boolean stopped;
    private boolean restored;
    private long ticksUntilDns;

    /**
     * @param disk where files are read
     * @param changed told when something else is known than before, and when a source has been asked for the first time
     */
    ClusterSources(
            DiscoverConfig config,
            MemberTerms terms,
            DiscoverySettings settings,
            Vertx vertx,
            WorkerExecutor disk,
            DirectoryListings listings,
            AgentClock clock,
            Runnable changed) {
        this.config = config;
        this.targets = new TargetReader(terms, config.access());
        this.settings = settings;
        this.vertx = vertx;
        this.disk = disk;
        this.changed = changed;
        Timers timers = Timers.of(vertx);
        fileSource = FileSource.of(config, terms, listings);
        fileLoop = new PollLoop(timers, clock, settings.filesEvery(), tick -> pollFiles());
        Duration step = Collections.min(List.of(settings.dnsEvery(), DNS_WHILE_INCOMPLETE));
        dnsLoop = new PollLoop(timers, clock, step, tick -> {
            if (--ticksUntilDns > 0 && !roster.isIncomplete()) {
                return Future.succeededFuture();
            }
            ticksUntilDns = settings.dnsEvery().dividedBy(step);
            return askDns();
        });
        filesLate = new Alarm(timers, clock, this::filesAreLate);
        KubernetesConfig kubernetes = config.kubernetes();
        if (kubernetes == null) {
            podTable = null;
            podSource = null;
            setSource = null;
        } else {
            PodTable table = new PodTable(kubernetes, targets);
            Runnable publish = () -> {
                pods = table.found();
                changed.run();
            };
            StatefulSetSource sets = new StatefulSetSource(vertx, kubernetes, table.statefulSets(), clock, publish);
            podTable = table;
            setSource = sets;
            podSource = new PodSource(vertx, kubernetes, table, clock, () -> {
                publish.run();
                sets.refresh();
            });
        }
    }

    void start() {
        if (podSource == null) {
            pods = Found.NOTHING;
        } else {
            podSource.start();
        }
        if (config.fileSd().isEmpty()) {
            files = Found.NOTHING;
        } else {
            fileLoop.start(Duration.ZERO);
        }
        if (config.dnsName() == null) {
            dns = Found.NOTHING;
        } else {
            dnsLoop.start(Duration.ZERO);
        }
    }

    Roster roster() {
        return roster;
    }

    void restore(Roster.State state) {
        roster.restore(state, config);
        restored = true;
        if (!stopped) {
            changed.run();
        }
    }

    void stop() {
        stopped = true;
        fileLoop.stop();
        dnsLoop.stop();
        filesLate.cancel();
        if (podSource != null) {
            podSource.stop();
        }
        if (setSource != null) {
            setSource.stop();
        }
        if (server != null) {
            server.close();
        }
    }

    /** Whether every source has been asked once, whatever it said. */
    boolean asked() {
        return restored && files != null && dns != null && pods != null;
    }

    /** The members to watch. A source that has not responded yet adds none. */
    Found resolve(ClusterConfig cluster, MemberTerms terms) {
        Found all = roster.resolve(cluster, terms, sources());
        PodTable table = podTable;
        return table == null
                ? all
                : new Found(
                        all.members().stream()
                                .map(member -> cluster.members().contains(member)
                                        ? member
                                        : member.withPod(table.pod(member.name())))
                                .toList(),
                        all.problems());
    }

    RosterInputs inputs(ClusterConfig cluster) {
        List<MemberConfig> discovered = MemberMerge.of(List.of(), sources()).members();
        return new RosterInputs(
                cluster.members(),
                discovered,
                config.memberList(),
                config.access().speaksTls());
    }

    private List<Found> sources() {
        return List.of(known(files), known(dns), known(pods));
    }

    private static Found known(@Nullable Found found) {
        return found == null ? Found.NOTHING : found;
    }

    private Future<?> pollFiles() {
        filesLate.setIn(FILES_WITHIN);
        return disk.executeBlocking(fileSource::poll, false).onComplete(polled -> {
            filesLate.cancel();
            if (polled.succeeded()) {
                filesSay(polled.result());
            } else {
                filesSay(known(files).despite(unreadable(String.valueOf(polled.cause()))));
            }
        });
    }

    private void filesAreLate() {
        filesSay(known(files).despite(unreadable("read timed out after " + FILES_WITHIN.toSeconds() + " s")));
    }

    private DiscoveryProblem unreadable(String detail) {
        return new DiscoveryProblem(config.directory().toString(), DiscoveryFailure.UNREADABLE, detail);
    }

    private void filesSay(Found found) {
        if (!stopped && !found.equals(files)) {
            files = found;
            changed.run();
        }
    }

    private Future<?> askDns() {
        return source().ask().onSuccess(found -> {
            if (!stopped && !found.equals(dns)) {
                dns = found;
                changed.run();
            }
        });
    }

    private DnsSource source() {
        DnsSource present = dnsSource;
        if (present == null) {
            NameServer asked = new NameServer(vertx, settings.dns());
            server = asked;
            present = new DnsSource(
                    asked, Objects.requireNonNull(config.dnsName()), config.dnsType(), config.dnsPort(), targets);
            dnsSource = present;
        }
        return present;
    }
}
