package io.quorumwatch.notify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.alerting.AlertLabels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What one receiver should know about one cluster and audience. A webhook has one alert per incident instead.
 *
 * @param alias the name under which receivers know the cluster; it outlasts a rename
 * @param audience null for a webhook
 * @param outage whether it is the alert of an outage
 * @param start the time that identifies it at a pager. Null at other receivers, for a warning at Alertmanager, and if an earlier release
 *     opened it without one
 * @param keyLabels the cluster's labels when it got that time. They are part of its identity; null if an earlier release opened it
 * @param faultStart when the latest further fault began, for a receiver that notifies only of new labels; null while there is only the first
 * @param episodeLabel whether it has the Alertmanager label {@code alert_episode}, which an alert of an earlier release lacks
 * @param content the incident, reduced to the conditions that this alert reports; resolved if the alert should be closed
 * @param labels the cluster's labels, kept so that a removed cluster's resolution is routed like its page
 * @param shared the agent's labels when the alert opened. They are part of its identity, so it keeps them to its end
 * @param reasons what its page has woken a person for. An outage alert, and any alert at Alertmanager, keeps only the risks to data
 * @param revision increases with every change that needs a notification
 * @param firedAt the time of the incident change behind the latest firing revision
 */
public record Alert(
        String alias,
        @Nullable Audience audience,
        boolean outage,
        @JsonProperty("outage_start") @Nullable Instant start,
        @Nullable Map<String, String> keyLabels,
        @Nullable Instant faultStart,
        boolean episodeLabel,
        Incident content,
        Map<String, String> labels,
        AlertLabels shared,
        @JsonProperty("advice") News news,
        PageReasons reasons,
        long revision,
        Instant firedAt) {

    /** Stands for an alert that may be open at the receiver although this agent has no record of it. */
    public static Alert assumed(ClusterContext context, Channel channel, Incident content, Instant firedAt) {

        return new Alert(
                context.alias(),
                channel.audience(),
                channel.outage(),
                null,
                null,
                null,
                false,
                content,
                context.labels(),
                context.shared(),
                News.NONE,
                PageReasons.NONE,
                0,
                firedAt);
    }

    public Channel channel() {
        return new Channel(audience, outage);
    }

    /** Returns its {@link #start} as the fleet's receipts have it, which is the epoch for none. */
    public Instant timeInKey() {
        return Objects.requireNonNullElse(start, Instant.EPOCH);
    }

    public String cluster() {
        return content.watched();
    }

    public SortedMap<String, String> allLabels() {
        return shared.with(labels);
    }

    public Severity severity() {
        return content.severity();
    }

    public boolean resolved() {
        return content.resolved();
    }

    public boolean pages() {
        return !resolved() && severity().pages();
    }

    /** Returns this alert with a new revision, so that it is sent again. */
    public Alert revised(Instant at) {
        return copy(next -> {
            next.news = news.sent();
            next.revision = revision + 1;
            next.firedAt = resolved() ? firedAt : at;
        });
    }

    /** Returns this alert with another identity at a pager. */
    public Alert identifiedBy(@Nullable Instant time, @Nullable Map<String, String> clusterLabels) {
        return copy(next -> {
            next.start = time;
            next.keyLabels = clusterLabels;
        });
    }

    public Alert withFaultStart(@Nullable Instant start) {
        return copy(next -> next.faultStart = start);
    }

    public Alert withEpisodeLabel(boolean labelled) {
        return copy(next -> next.episodeLabel = labelled);
    }

    Alert withShared(AlertLabels agentLabels) {
        return copy(next -> next.shared = agentLabels);
    }

    public Alert withNews(News statements) {
        return copy(next -> next.news = statements);
    }

    public Alert withReasons(PageReasons known) {
        return copy(next -> next.reasons = known);
    }

    Alert withRevision(long number) {
        return copy(next -> next.revision = number);
    }

    /** Returns this alert as it reports a later state of its incident, in the same revision. */
    Alert reporting(Incident latest, Map<String, String> clusterLabels) {
        return copy(next -> {
            next.content = latest;
            next.labels = clusterLabels;
        });
    }

    /** Returns this alert resolved; {@code resolution} is null if the incident itself stays open. */
    public Alert resolve(Instant at, @Nullable Resolution resolution, List<RankedCause> causes) {
        return resolve(content.withCauses(causes).resolvedAs(resolution, at));
    }

    public Alert resolve(Incident resolved) {
        return copy(next -> {
            next.content = resolved;
            next.news = News.NONE;
            next.revision = revision + 1;
        });
    }

    private Alert copy(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Alert(
                alias,
                audience,
                outage,
                copy.start,
                copy.keyLabels,
                copy.faultStart,
                copy.episodeLabel,
                copy.content,
                copy.labels,
                copy.shared,
                copy.news,
                copy.reasons,
                copy.revision,
                copy.firedAt);
    }

    /** The components that can change. */
    private final class Copy {
        @Nullable
        Instant start = Alert.this.start;

        @Nullable
        Map<String, String> keyLabels = Alert.this.keyLabels;

        @Nullable
        Instant faultStart = Alert.this.faultStart;

        boolean episodeLabel = Alert.this.episodeLabel;
        Incident content = Alert.this.content;
        Map<String, String> labels = Alert.this.labels;
        AlertLabels shared = Alert.this.shared;
        News news = Alert.this.news;
        PageReasons reasons = Alert.this.reasons;
        long revision = Alert.this.revision;
        Instant firedAt = Alert.this.firedAt;
    }
}
