package io.quorumwatch.notify;

import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections and logins to one mail server. Each recipient submits one mail at a time, which bounds the queue. Confined to one
 * context.
 */
final class MailQueue {

    /** With a probe, these are the three connections that Microsoft 365 allows. */
    static final int MAX_CONNECTIONS = 2;

    /** Sends one mail. */
    interface Attempt {
        /** Runs {@code onAdmitted} once the server has accepted the connection and any login. */
        Future<Void> start(Runnable onAdmitted);
    }

    private static final class Mail {
        final String session;
        final Attempt attempt;
        final Promise<Void> result = Promise.promise();
        boolean admitted;

        Mail(String session, Attempt attempt) {
            this.session = session;
            this.attempt = attempt;
        }
    }

    private record Refusal(DeliveryFailure failure, long untilNanos) {}

    private final AgentClock clock;
    private final List<Mail> waiting = new ArrayList<>();
    private final List<Mail> active = new ArrayList<>();
    private final Map<String, Refusal> refusedLogins = new HashMap<>();

    MailQueue(AgentClock clock) {
        this.clock = clock;
    }

    /** Mails with the same {@code session} connect and log in alike, so one tries that for all. */
    Future<Void> submit(String session, Attempt attempt) {
        refusedLogins.values().removeIf(each -> clock.nanos() - each.untilNanos() >= 0);
        Refusal refusal = refusedLogins.get(session);
        if (refusal != null) {
            return Future.failedFuture(refusal.failure());
        }
        Mail mail = new Mail(session, attempt);
        waiting.add(mail);
        startNext();
        return mail.result.future();
    }

    /** Forgets the mails that have not started. */
    void close() {
        waiting.clear();
    }

    private void startNext() {
        Mail mail = waiting.stream().filter(this::mayStart).findFirst().orElse(null);
        if (mail == null) {
            return;
        }
        waiting.remove(mail);
        active.add(mail);
        var unused = mail.attempt
                .start(() -> {
                    mail.admitted = true;
                    startNext();
                })
                .onComplete(ended -> finish(mail, ended.cause()));
    }

    private boolean mayStart(Mail mail) {
        return active.size() < MAX_CONNECTIONS
                && active.stream().noneMatch(other -> !other.admitted && other.session.equals(mail.session));
    }

    private void finish(Mail mail, @Nullable Throwable error) {
        active.remove(mail);
        List<Mail> ended = new ArrayList<>(List.of(mail));
        if (!mail.admitted && error instanceof DeliveryFailure failure) {
            if (failure.isConclusive()) {
                refusedLogins.put(
                        mail.session,
                        new Refusal(
                                failure, clock.nanos() + failure.retryAfter().toNanos()));
            }
            waiting.stream().filter(other -> other.session.equals(mail.session)).forEach(ended::add);
            waiting.removeAll(ended);
        }
        ended.forEach(each -> each.result.complete(null, error));
        startNext();
    }
}
