package io.quorumwatch.lab.score;

import io.quorumwatch.lab.score.ComparedTrial.Alert;
import io.quorumwatch.lab.score.ComparedTrial.Message;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What one trial did to clients, and how the agent and Prometheus paged for it. */
record ComparisonScore(ComparedTrial trial, Impact impact) {

    private static final long OUTAGE_MILLIS = 30_000;

    enum Impact {
        /** No member confirmed a write for 30 s. */
        OUTAGE,
        /** Some member confirmed none for 30 s, while the cluster served. */
        MEMBER_FAILED,
        NONE
    }

    /**
     * One page. Its times count from the injection.
     *
     * @param activeMillis the delay without a rule's {@code for}
     * @param fired false for an alert that was only pending
     */
    record Page(String title, long delayMillis, long activeMillis, boolean fired, boolean namesFaultyMember) {}

    /** The pages of one side. */
    record Pages(List<Page> all) {

        Optional<Page> first() {
            return all.stream().min(Comparator.comparingLong(Page::delayMillis));
        }

        Pages onlyFired() {
            return new Pages(all.stream().filter(Page::fired).toList());
        }

        Optional<Long> delayMillis() {
            return first().map(Page::delayMillis);
        }

        Optional<Long> activeMillis() {
            return all.stream().map(Page::activeMillis).min(Comparator.naturalOrder());
        }

        boolean paged() {
            return !all.isEmpty();
        }

        boolean fired() {
            return all.stream().anyMatch(Page::fired);
        }

        boolean namesFaultyMember() {
            return all.stream().anyMatch(Page::namesFaultyMember);
        }
    }

    static ComparisonScore of(ComparedTrial trial) {
        if (longestPause(ClientView.ofAny(trial.writes().values())) >= OUTAGE_MILLIS) {
            return new ComparisonScore(trial, Impact.OUTAGE);
        }
        boolean memberFailed = trial.writes().values().stream()
                .anyMatch(writes -> longestPause(new ClientView(writes)) >= OUTAGE_MILLIS);
        return new ComparisonScore(trial, memberFailed ? Impact.MEMBER_FAILED : Impact.NONE);
    }

    boolean isOutage() {
        return impact == Impact.OUTAGE;
    }

    /** The longest time in which no member confirmed a write. */
    long pauseMillis() {
        return longestPause(ClientView.ofAny(trial.writes().values()));
    }

    /** A fault of all members has none to single out. */
    boolean hasFaultyMember() {
        return !trial.routine()
                && trial.fault().members().size() < trial.writes().size();
    }

    List<Message> messages() {
        return trial.messages().stream()
                .filter(message -> message.at() >= trial.injectedAt() && message.at() <= trial.endedAt())
                .toList();
    }

    /** The agent's pages, counted like those of Prometheus. */
    Pages agent() {
        return new Pages(Stream.concat(
                        messages().stream().filter(Message::pages).map(message -> page(message, true)),
                        trial.pendingPages().stream()
                                .filter(any -> !trial.routine())
                                .map(message -> page(message, false)))
                .toList());
    }

    /** A routine job is over at the end of its trial, so nothing would keep a pending alert active. */
    Pages prometheus() {
        return new Pages(trial.alerts().stream()
                .filter(alert -> alert.rule().pages() && (trial.routine() ? alert.fired() : alert.counts()))
                .map(this::page)
                .toList());
    }

    private Page page(Message message, boolean fired) {
        long delay = message.at() - trial.injectedAt();
        List<String> words = List.of(message.header().split("\\W+"));
        return new Page(
                message.header(),
                delay,
                delay,
                fired,
                !Collections.disjoint(words, trial.fault().members()));
    }

    private Page page(Alert alert) {
        long active = Math.max(0, alert.activeAt() - trial.injectedAt());
        return new Page(
                alert.rule().name(),
                active + alert.rule().forMillis(),
                active,
                alert.fired(),
                trial.fault().members().contains(alert.instance()));
    }

    private static long longestPause(ClientView client) {
        return client.outages().stream()
                .mapToLong(ClientView.Outage::millis)
                .max()
                .orElse(0);
    }
}
