package io.quorumwatch.notify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.AlertLabels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What one receiver should know about one cluster and audience. A webhook has one alert per incident instead.
 *
 * @param alias the name under which receivers know the cluster; it outlasts a rename
 * @param audience null for a webhook
 * @param outage whether it is the alert of an outage
 * @param outageStart the time that identifies that outage; null for any other alert, and for most outages of an earlier release
 * @param faultStart when the latest further fault began, for a receiver that notifies only of new labels; null while there is only the first
 * @param episodeLabel whether it has the Alertmanager label {@code alert_episode}, which an alert of an earlier release lacks
 * @param content the incident, reduced to the conditions that this alert reports; resolved if the alert should be closed
 * @param labels the cluster's labels, kept so that a removed cluster's resolution is routed like its page
 * @param shared the agent's labels when the alert opened. They are part of its identity, so it keeps them to its end
 * @param revision increases with every change that needs a notification
 * @param firedAt the time of the incident change behind the latest firing revision
 * @param extended whether it reports something that the 80e2604b release does not: a fall in severity, or a fault that outlasted a window
 */
public record Alert(
        String alias,
        @Nullable Audience audience,
        boolean outage,
        @Nullable Instant outageStart,
        @Nullable Instant faultStart,
        boolean episodeLabel,
        Incident content,
        Map<String, String> labels,
        AlertLabels shared,
        @JsonProperty("advice") News news,
        long revision,
        Instant firedAt,
        boolean extended) {

    /** Stands for an alert that may be open at the receiver although this agent has no record of it. */
    public static Alert assumed(ClusterContext context, Channel channel, Incident content, Instant firedAt) {

        return new Alert(
                context.alias(),
                channel.audience(),
                channel.outage(),
                null,
                null,
                false,
                content,
                context.labels(),
                context.shared(),
                News.NONE,
                0,
                firedAt,
                false);
    }

    public Channel channel() {
        return new Channel(audience, outage);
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

    /** Returns this alert with a new revision, so that it is sent again. */
    public Alert revised(Instant at) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                episodeLabel,
                content,
                labels,
                shared,
                news.sent(),
                revision + 1,
                resolved() ? firedAt : at,
                extended);
    }

    public Alert withOutageStart(@Nullable Instant start) {
        return new Alert(
                alias,
                audience,
                outage,
                start,
                faultStart,
                episodeLabel,
                content,
                labels,
                shared,
                news,
                revision,
                firedAt,
                extended);
    }

    public Alert withFaultStart(@Nullable Instant start) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                start,
                episodeLabel,
                content,
                labels,
                shared,
                news,
                revision,
                firedAt,
                extended);
    }

    public Alert withEpisodeLabel(boolean next) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                next,
                content,
                labels,
                shared,
                news,
                revision,
                firedAt,
                extended);
    }

    Alert withShared(AlertLabels next) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                episodeLabel,
                content,
                labels,
                next,
                news,
                revision,
                firedAt,
                extended);
    }

    public Alert withNews(News next) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                episodeLabel,
                content,
                labels,
                shared,
                next,
                revision,
                firedAt,
                extended);
    }

    Alert withRevision(long next) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                episodeLabel,
                content,
                labels,
                shared,
                news,
                next,
                firedAt,
                extended);
    }

    /** Returns this alert resolved; {@code resolution} is null if the incident itself stays open. */
    public Alert resolve(Instant at, @Nullable Resolution resolution, List<RankedCause> causes) {
        return resolve(content.withCauses(causes).resolvedAs(resolution, at));
    }

    public Alert resolve(Incident resolved) {
        return new Alert(
                alias,
                audience,
                outage,
                outageStart,
                faultStart,
                episodeLabel,
                resolved,
                labels,
                shared,
                News.NONE,
                revision + 1,
                firedAt,
                extended);
    }
}
