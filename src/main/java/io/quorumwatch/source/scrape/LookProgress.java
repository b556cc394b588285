package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.exposition.Page;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How far one look has come. */
final class LookProgress {

    /** A deadline that is noticed later than this shows that our event loop was delayed, and what has arrived with it. */
    static final Duration LATE = Duration.ofMillis(50);

    /** So much more time a look has then, for what waits in the socket to be read ... */
    static final Duration LONGER = Duration.ofMillis(100);

    /** ... at most so often. */
    static final int MOST_TIMES_LONGER = 5;

    private final Instant askedAt;
    private long deadlineNanos;
    private int timesLonger;
    private final boolean extra;
    private boolean mayTryAgain;
    private int status;
    private boolean announcedClose;
    private @Nullable PageIntake intake;
    private long arrivedBytes;

    private @Nullable ByteBuffer body;
    private int requests;

    /** Set while the body of an error response is read, which can no longer change the outcome. */
    @Nullable
    RequestFailure refusal;

    @Nullable
    ByteBuffer errorBody;

    /** Null when the member shows a page. */
    private final @Nullable String question;

    /** @param inquiry what the member is asked; null when it shows a page */
    LookProgress(Instant askedAt, long askedNanos, Duration timeout, boolean extra, @Nullable Inquiry inquiry) {
        this.askedAt = askedAt;
        this.question = inquiry == null ? null : inquiry.next(null);
        this.deadlineNanos = askedNanos + timeout.toNanos();
        this.extra = extra;
        // The kernel closes a dying process's sockets one by one: it may still take a connection that it resets at
        // once. The look that follows such a close must not stop there.
        this.mayTryAgain = extra;
    }

    Duration timeLeft(long nowNanos) {
        return Duration.ofNanos(deadlineNanos - nowNanos);
    }

    /** What is to be asked; null when the member shows a page. */
    @Nullable
    String question() {
        return question;
    }

    /** Another request goes out; what comes of earlier ones means nothing from now on. Answers its number. */
    int nextRequest() {
        requests++;
        return requests;
    }

    boolean isAbout(int request) {
        return requests == request;
    }

    /** Puts the deadline off if it was noticed late, for the lateness may be ours alone; returns whether it did. */
    boolean extendDeadline(long nowNanos) {
        if (nowNanos - deadlineNanos <= LATE.toNanos() || timesLonger == MOST_TIMES_LONGER) {
            return false;
        }
        timesLonger++;
        deadlineNanos = nowNanos + LONGER.toNanos();
        return true;
    }

    void onKeptConnection() {
        mayTryAgain = true;
    }

    void answered(int status, boolean announcedClose) {
        this.status = status;
        this.announcedClose = announcedClose;
        mayTryAgain = false;
    }

    /** The status ruled the body out. Unlike {@link #answered}, this leaves the retry. */
    void refused(int status) {
        this.status = status;
    }

    boolean isAnswered() {
        return status != 0;
    }

    /** The answer's HTTP status; 0 before there is one. */
    int status() {
        return status;
    }

    boolean announcedClose() {
        return announcedClose;
    }

    /** Takes the one retry that is left if the failure may lie with the connection rather than with the member; returns whether it did. */
    boolean takeRetry(ScrapeFailure failure) {
        boolean again = mayTryAgain && (failure == ScrapeFailure.CLOSED || failure == ScrapeFailure.UNAUTHORIZED);
        mayTryAgain &= !again;
        return again;
    }

    PageIntake borrow(IntakePool intakes) {
        intake = intakes.borrow();
        return intake;
    }

    /** @param isWhole whether the answer that is being read has come to its end */
    void release(IntakePool intakes, boolean isWhole) {
        if (intake != null) {
            arrivedBytes += intake.arrived();
            ByteBuffer copy = intake.takeCopy();
            if (isWhole) {
                body = copy;
            }
            intakes.giveBack(intake);
            intake = null;
        }
    }

    /** The page as it was written; null when it was not kept as a whole. */
    @Nullable
    ByteBuffer body() {
        return body;
    }

    /** The look itself, when it has ended. */
    Look look(String watched, MemberConfig member, Instant endedAt, @Nullable RequestFailure error, Page page) {
        return error == null
                ? new Look(watched, member, askedAt, endedAt, null, null, page, extra, body())
                : Look.failed(watched, member, askedAt, endedAt, error, extra);
    }

    /** How many bytes of the body have arrived; known when the look has ended. */
    long arrivedBytes() {
        return arrivedBytes;
    }
}
