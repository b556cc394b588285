package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps on disk what must survive a restart, and reads it back when it starts. Incidents are written at once, with what has come together
 * until then, and everything else once a second, on a worker thread; what could not be written is tried again, and the listener told.
 */
public final class Journal extends VerticleBase {

    private static final Logger logger = LoggerFactory.getLogger(Journal.class);

    private static final Duration EVERY = Duration.ofSeconds(1);

    /** Holds and ages go on from the last sign of the agent that was there before; they are reckoned in seconds. */
    private static final int SIGN_OF_LIFE = 5;

    /** While nothing can be written, the newest are kept. */
    static final int MOST_WAITING = 1000;

    /** Hears how writing goes; called on the journal's context. */
    public interface Listener {

        /** It has been written. */
        void written();

        /** It could not be written, for this reason. */
        void failed(String why);
    }

    private final @Nullable StateDirectory directory;
    private final String agent;
    private final AgentClock clock;
    private final Listener listener;
    private final Map<String, ClusterMemory> changed = new ConcurrentHashMap<>();
    private List<Incident> news = new ArrayList<>();
    private volatile Remembered remembered = Remembered.NOTHING;
    private @Nullable JournalWriter writer;
    private @Nullable MessageConsumer<Incident> incidents;
    private @Nullable PollLoop loop;
    private Future<Void> written = Future.succeededFuture();
    private int quietFor;
    /** Whether a write is to begin when the present one has ended. */
    private boolean waiting;

    private boolean failing;

    /** What is read later comes too late for anybody to go on with it. */
    private boolean started;

    /** Whether the start has read the journal, even if it could not write to it. */
    private boolean restored;

    /**
     * @param directory where it is kept; null for nowhere
     * @param agent whose journal it is
     */
    public Journal(@Nullable StateDirectory directory, String agent, Listener listener, AgentClock clock) {
        this.directory = directory;
        this.agent = agent;
        this.clock = clock;
        this.listener = listener;
    }

    @Override
    public Future<?> start() {
        if (directory == null) {
            return Future.succeededFuture();
        }
        BusCodec.registerAll(vertx.eventBus());
        incidents = vertx.eventBus().localConsumer(Addresses.INCIDENT, message -> hear(message.body()));
        PollLoop again = new PollLoop(Timers.of(vertx), clock, EVERY, tick -> {
            writeNext();
            return written;
        });
        loop = again;
        writeNext();
        return written.onComplete(opened -> {
            started = true;
            sayWhatIsRestored();
            again.start(EVERY, LoopMonitor.REST_PERIOD);
        });
    }

    private void sayWhatIsRestored() {
        Remembered left = remembered;
        if (!left.until().equals(Instant.MIN)) {
            logger.atInfo()
                    .addKeyValue("incidents", left.open().size())
                    .addKeyValue("open", String.join(", ", left.open()))
                    .addKeyValue("until", left.until())
                    .log("journal_restored");
        }
    }

    /** Whether there is a place to keep it. */
    public boolean isKept() {
        return directory != null;
    }

    /** What the agent before this one has left. Known when this has started; what cannot be read then is nothing. */
    public Remembered remembered() {
        return remembered;
    }

    /** From now on this stands in a cluster. May be called from any thread. */
    public void keep(ClusterMemory memory) {
        if (directory != null) {
            changed.put(memory.watched(), memory);
        }
    }

    private void hear(Incident incident) {
        news.add(incident);
        forgetTheEldest();
        writeNext();
    }

    private void forgetTheEldest() {
        news.subList(0, Math.max(0, news.size() - MOST_WAITING)).clear();
    }

    /** Writes when what is being written is. One write more takes all that comes until then. */
    private void writeNext() {
        if (!waiting) {
            waiting = true;
            written = written.transform(before -> {
                waiting = false;
                return write();
            });
        }
    }

    /** Writes what has come together; never fails. */
    private Future<Void> write() {
        List<Incident> told = news;
        Map<String, ClusterMemory> memories = new TreeMap<>(changed);
        boolean hasAny = !told.isEmpty() || !memories.isEmpty();
        if (writer != null && !hasAny && ++quietFor < SIGN_OF_LIFE) {
            return Future.succeededFuture();
        }
        quietFor = 0;
        news = new ArrayList<>();
        Instant now = clock.wall();
        return vertx.<Void>executeBlocking(() -> {
                    write(told, memories, now);
                    return null;
                })
                .transform(done -> {
                    if (done.failed()) {
                        news.addAll(0, told);
                        forgetTheEldest();
                        listener.failed(DiskTrouble.of(done.cause()));
                    } else if (hasAny || failing) {
                        memories.forEach(changed::remove);
                        listener.written();
                    }
                    failing = done.failed();
                    return Future.succeededFuture();
                });
    }

    private void write(List<Incident> told, Map<String, ClusterMemory> memories, Instant now) throws IOException {
        if (writer == null && directory != null) {
            writer = open(directory, now);
        }
        if (writer != null) {
            writer.write(told, memories.values(), now);
        }
    }

    private JournalWriter open(StateDirectory state, Instant now) throws IOException {
        try {
            JournalWriter opened = new JournalWriter(state, agent, !started || restored, JournalWriter.FILE_BYTES, now);
            if (!started) {
                remembered = opened.remembered();
            }
            return opened;
        } catch (IOException unwritable) {
            if (!started && !restored) {
                restoreReadOnly(state, now);
            }
            throw unwritable;
        }
    }

    private void restoreReadOnly(StateDirectory state, Instant now) {
        try {
            remembered = JournalWriter.read(state, now);
            restored = true;
        } catch (IOException unreadable) {
            // The listener gets the failure of the write, which has the same cause.
        }
    }

    @Override
    public Future<?> stop() {
        if (loop == null || incidents == null) {
            return Future.succeededFuture();
        }
        loop.stop();
        return incidents
                .unregister()
                .compose(done -> {
                    writeNext();
                    return written;
                })
                .compose(last -> vertx.<Void>executeBlocking(() -> {
                    if (writer != null) {
                        writer.close(clock.wall());
                    }
                    return null;
                }))
                .otherwiseEmpty();
    }
}
