package io.quorumwatch.web;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.activity.Acknowledgement;
import io.quorumwatch.incident.activity.Extent;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.activity.Inhibitions;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.incident.summary.ThresholdText;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Incidents with texts for people, which depend on the cluster's profile and thresholds. Without a plan the texts are omitted. */
final class IncidentJson {

    private IncidentJson() {}

    static JsonObject full(
            Incident incident, @Nullable WatchPlan plan, HealthStatus health, IncidentActivity activity) {
        JsonObject json = new JsonObject(JsonForm.of(incident)).copy();
        IncidentSummary summary = new IncidentSummary(incident, plan);
        json.put("summary", summary.text());
        Message message = message(incident, plan);
        json.put("message", JsonObject.of("title", message.title(), "facts", message.facts(), "step", message.step()));
        json.mergeIn(urgency(incident, plan, health, activity)).mergeIn(explanation(incident, plan));
        if (!incident.resolved()) {
            putLeading(json, incident, summary.leading());
            json.put("extent", Extent.fingerprint(incident));
        }
        Impact impact = incident.impact();
        if (impact != null) {
            json.getJsonObject("impact").put("summary", impact.describe(incident.watched()));
        }
        if (plan != null) {
            for (int i = 0; i < incident.conditions().size(); i++) {
                IncidentCondition finding = incident.conditions().get(i);
                json.getJsonArray("findings")
                        .getJsonObject(i)
                        .put("summary", plan.text().summary(finding.condition(), finding.subject()))
                        .put("description", plan.text().description(finding.condition(), finding.subject()));
            }
            for (int i = 0; i < incident.causes().size(); i++) {
                json.getJsonArray("causes")
                        .getJsonObject(i)
                        .put("summary", summary(incident.causes().get(i), plan));
            }
        }
        return json;
    }

    /** A client may look up {@code step.cause} among the causes, so it names one of them. */
    private static void putLeading(JsonObject json, Incident incident, Situation leading) {
        JsonObject row = new JsonObject(JsonForm.of(incident.withSituations(List.of(leading))))
                .getJsonArray("situations")
                .getJsonObject(0);
        json.put("situation", row);
        JsonObject step = row.getJsonObject("first_step");
        if (step != null) {
            boolean ranked =
                    incident.causes().stream().anyMatch(each -> each.cause().equals(leading.cause()));
            json.put(
                    "step",
                    step.copy()
                            .put(
                                    "cause",
                                    ranked
                                            ? leading.cause()
                                            : incident.firstCause().cause()));
        }
    }

    /** The field {@code acknowledgement}, while one covers the incident. */
    static JsonObject acknowledgement(Incident incident, IncidentActivity activity) {
        Acknowledgement given = activity.covering(incident);
        if (given == null) {
            return new JsonObject();
        }
        JsonObject json =
                JsonObject.of("at", JsonForm.time(given.at()), "author", given.author(), "note", given.note());
        Instant until = given.until();
        return JsonObject.of("acknowledgement", until == null ? json : json.put("until", JsonForm.time(until)));
    }

    /** The fields {@code acknowledgement} and {@code events}, where they have content. */
    static JsonObject activity(Incident incident, IncidentActivity activity) {
        JsonObject json = acknowledgement(incident, activity);
        List<JsonObject> events = activity.eventsOf(incident.id()).stream()
                .map(event -> JsonObject.of("at", JsonForm.time(event.at()), "kind", event.kind())
                        .mergeIn(DeliveryJson.fields(event)))
                .toList();
        return events.isEmpty() ? json : json.put("events", events);
    }

    /** The incident and its first cause, for the overview. */
    static JsonObject brief(
            Incident incident, @Nullable WatchPlan plan, HealthStatus health, IncidentActivity activity) {
        RankedCause cause = incident.firstCause();
        JsonObject json = new JsonObject()
                .put("id", incident.id())
                .put("severity", incident.severity().word())
                .put("opened_at", JsonForm.time(incident.openedAt()))
                .put("title", message(incident, plan).title())
                .put("cause", cause.cause())
                .put("subjects", cause.subjects())
                .put("proven", cause.proven())
                .put("next", cause.next())
                .mergeIn(urgency(incident, plan, health, activity))
                .mergeIn(explanation(incident, plan))
                .mergeIn(acknowledgement(incident, activity));
        new IncidentSummary(incident, plan)
                .downSince()
                .ifPresent(since -> json.put("down_since", JsonForm.time(since)));
        return plan == null ? json : json.put("summary", summary(cause, plan));
    }

    /** The field {@code pages}, and those that say why it is false, where they apply. A recovery counts only once the cluster's health agrees. */
    private static JsonObject urgency(
            Incident incident, @Nullable WatchPlan plan, HealthStatus health, IncidentActivity activity) {
        String causedBy = activity.causedBy(incident);
        boolean recovering = new MessageComposer(new IncidentSummary(incident, plan)).awaitsRecovery();
        boolean over = incident.resolved() || (recovering && health != HealthStatus.NOT_READY);
        JsonObject json =
                JsonObject.of("pages", incident.severity().pages() && !over && !isInhibited(incident, causedBy));
        if (causedBy != null) {
            json.put("caused_by", causedBy);
        }
        Inhibitions inhibitions = activity.inhibitions(incident);
        if (inhibitions.isSilenced()) {
            json.put("silenced", true);
        }
        String foldedInto = incident.resolved() ? inhibitions.foldedInto() : causedBy;
        if (foldedInto != null) {
            json.put("folded_into", foldedInto);
        }
        return recovering ? json.put("recovering", true) : json;
    }

    /** The field {@code explained_by}, if the message leads with the outage of the cluster's store. That needs no fold, and no pager. */
    private static JsonObject explanation(Incident incident, @Nullable WatchPlan plan) {
        if (plan == null || incident.resolved()) {
            return new JsonObject();
        }
        String store = Stores.dcsOf(plan);
        boolean explained = store != null
                && new IncidentSummary(incident, plan)
                        .leading()
                        .cause()
                        .equals(Runbook.of(plan.catalogue()).causeWith(Behaviour.DCS_OUTAGE));
        return explained ? JsonObject.of("explained_by", store) : new JsonObject();
    }

    /** Whether a maintenance window, or another page that stands for this one, covers every condition that would page. */
    private static boolean isInhibited(Incident incident, @Nullable String causedBy) {
        List<IncidentCondition> paging = incident.conditions().stream()
                .filter(each -> each.firing() && each.severity().pages())
                .toList();
        return causedBy != null || (!paging.isEmpty() && paging.stream().allMatch(each -> each.heldBackBy() != null));
    }

    private static Message message(Incident incident, @Nullable WatchPlan plan) {
        IncidentSummary summary = new IncidentSummary(incident, plan);
        return ThresholdText.addTo(new MessageComposer(summary).compose(""), summary, null);
    }

    private static String summary(RankedCause cause, WatchPlan plan) {
        String subject = cause.subjects().isEmpty() ? null : cause.subjects().get(0);
        CauseSpec spec = Runbook.of(plan.catalogue()).cause(cause.cause());
        return spec == null
                ? plan.text().summary(cause.cause(), subject)
                : plan.text().render(spec.summary(), subject);
    }
}
