package io.quorumwatch.source.logs;

import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Dialer;
import io.quorumwatch.client.Requests;
import io.quorumwatch.client.TlsPortGuard;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Retry;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows a unit of another machine's journal through its {@code systemd-journal-gatewayd}.
 *
 * <p>Two questions in turn. The first one asks for the last entries: it is answered at once, so it tells whether the log can be read,
 * and without a cursor where its end is. The second one has an endless answer, whose head comes with its first entry, perhaps in
 * hours. A dead machine says no farewell either, so an answer that is silent for {@link #SILENCE} is asked for anew, as is one that has
 * become {@link #MOST_BYTES} long; the cursor makes that free of loss.
 */
final class GatewayFollower implements LogFollower {

    static final Duration CONNECTING = Duration.ofSeconds(5);
    static final Duration ANSWERING = Duration.ofSeconds(15);
    static final Duration SILENCE = Duration.ofSeconds(60);
    static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    static final long MOST_BYTES = 256L * 1024 * 1024;

    private static final long MOST_LAST_BYTES = 4L * EntryStream.LONGEST_ENTRY;

    private final Requests requests;
    private final TlsPortGuard tlsPorts;
    private final GatewayAddress address;
    private final FollowState state;
    private final Retry retry;
    private final Alarm deadline;
    private EntryStream entries = new EntryStream(null);
    private @Nullable GatewayQuestion asked;
    private Runnable overdue = () -> {};

    GatewayFollower(Vertx vertx, HttpClientAgent client, AgentClock clock, GatewayAddress address, Listener listener) {
        requests = new Requests(client, new AccessFiles(vertx.fileSystem(), CONNECTING), new Dialer(vertx, CONNECTING));
        tlsPorts = new TlsPortGuard(vertx, requests, ANSWERING, requests::connect);
        this.address = address;
        state = new FollowState(listener);
        Timers timers = Timers.of(vertx);
        retry = new Retry(timers, clock, FIRST_PAUSE, LONGEST_PAUSE, this::askForLast);
        deadline = new Alarm(timers, clock, () -> overdue.run());
    }

    @Override
    public void start(@Nullable String cursor) {
        entries = new EntryStream(cursor);
        askForLast();
    }

    @Override
    public Future<Void> stop() {
        state.end();
        retry.cancel();
        deadline.cancel();
        hangUp();
        return Future.succeededFuture();
    }

    private void askForLast() {
        ask(address.last(requests, tlsPorts), MOST_LAST_BYTES, ANSWERING, new LastEntries());
        overdue = () -> lost(LossReason.TIMEOUT, "no response within " + ANSWERING.toSeconds() + " s");
    }

    private void follow() {
        entries.restart();
        ask(address.follow(requests, tlsPorts, entries.cursor()), MOST_BYTES, SILENCE, new NewEntries());
        overdue = this::askForLast;
    }

    private void ask(
            Future<HttpClientRequest> request, long mostBytes, Duration patience, GatewayQuestion.Listener hearing) {
        hangUp();
        deadline.setIn(patience);
        asked = GatewayQuestion.ask(request, mostBytes, hearing);
    }

    private void hangUp() {
        if (asked != null) {
            asked.hangUp();
            asked = null;
        }
    }

    private void lost(LossReason reason, String error) {
        deadline.cancel();
        hangUp();
        state.lost(reason, Urls.scrub(error, address.url()));
        retry.later();
    }

    /** Finds where the log ends at present. */
    private final class LastEntries implements GatewayQuestion.Listener {

        private final EntryStream last = new EntryStream(null);

        @Override
        public void piece(Buffer piece) {
            LineBatch old = last.accept(piece.getBytes(), 0, piece.length());
            assert old.dropped() >= 0;
        }

        @Override
        public void end() {
            String cursor = last.cursor();
            if (entries.cursor() == null && cursor != null) {
                entries = new EntryStream(cursor);
                state.lines(new LineBatch(List.of(), cursor, 0));
            }
            state.followed();
            follow();
        }

        @Override
        public void failed(LossReason reason, String error) {
            lost(reason, error);
        }
    }

    /** Hands on what comes from then on. */
    private final class NewEntries implements GatewayQuestion.Listener {

        @Override
        public void piece(Buffer piece) {
            retry.succeeded();
            deadline.setIn(SILENCE);
            state.lines(entries.accept(piece.getBytes(), 0, piece.length()));
        }

        @Override
        public void end() {
            // A server that ends its answers can still be asked again; only if that fails is the log lost.
            deadline.cancel();
            retry.later();
        }

        @Override
        public void failed(LossReason reason, String error) {
            lost(reason, error);
        }
    }
}
