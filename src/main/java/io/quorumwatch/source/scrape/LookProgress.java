package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.exposition.Page;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
    private final long askedNanos;
    private final long halfTimeNanos;
    private long deadlineNanos;
    private int timesLonger;
    private final boolean extra;
    private boolean mayTryAgain;
    private int status;
    private boolean announcedClose;
    private @Nullable PageIntake intake;
    private long arrivedBytes;

    /** The answers as they were written, as long as all are kept. */
    private final List<ByteBuffer> bodies = new ArrayList<>();

    private boolean lacksBody;
    private int requests;

    /** Set while the body of an error response is read, which can no longer change the outcome. */
    @Nullable
    LookError refusal;

    @Nullable
    ByteBuffer errorBody;

    /** Null when the member shows a page. */
    private final @Nullable Conversation conversation;

    /** @param inquiry what the member is asked; null when it shows a page */
    LookProgress(Instant askedAt, long askedNanos, Duration timeout, boolean extra, @Nullable Inquiry inquiry) {
        this.askedAt = askedAt;
        this.askedNanos = askedNanos;
        this.halfTimeNanos = timeout.toNanos() / 2;
        this.conversation = inquiry == null ? null : new Conversation(inquiry);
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
        return conversation == null ? null : conversation.question();
    }

    /** Another request goes out; what comes of earlier ones means nothing from now on. Answers its number. */
    int nextRequest() {
        requests++;
        return requests;
    }

    boolean isAbout(int request) {
        return requests == request;
    }

    /** Goes on to the next question; returns whether there is one, and half of the time and of the room is left for it. */
    boolean advance(Page answer, long nowNanos, long mostBytes) {
        return conversation != null
                && conversation.advance(answer, nowNanos - askedNanos > halfTimeNanos || arrivedBytes > mostBytes / 2);
    }

    /** Whether the look has answers enough to stand although its last question has failed. */
    boolean stands(ScrapeFailure failure) {
        return conversation != null && conversation.stands(failure);
    }

    /** All that was read, the last of which is this. */
    Page page(Page last) {
        return conversation == null ? last : conversation.page();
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
                keep(copy);
            }
            intakes.giveBack(intake);
            intake = null;
        }
    }

    private void keep(@Nullable ByteBuffer copy) {
        if (copy == null) {
            lacksBody = true;
            bodies.clear();
        } else if (!lacksBody) {
            bodies.add(copy);
        }
    }

    /** The page as it was written; null when it was not kept as a whole. */
    @Nullable
    ByteBuffer body() {
        if (bodies.size() < 2) {
            return bodies.isEmpty() ? null : bodies.get(0);
        }
        ByteBuffer whole = ByteBuffer.allocate(
                bodies.stream().mapToInt(ByteBuffer::remaining).sum());
        bodies.forEach(whole::put);
        return whole.flip();
    }

    /** The look itself, when it has ended. */
    Look look(String watched, MemberConfig member, Instant endedAt, @Nullable LookError error, Page page) {
        return error == null
                ? new Look(watched, member, askedAt, endedAt, null, null, page, extra, body())
                : new Look(watched, member, askedAt, endedAt, error.reason(), error.text(), page, extra, null);
    }

    /** How many bytes of the body have arrived; known when the look has ended. */
    long arrivedBytes() {
        return arrivedBytes;
    }
}
