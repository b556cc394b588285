package io.quorumwatch.incident;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.DcsDiagnosis;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.WatchedDcs;
import io.quorumwatch.state.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a store and its dependents show about each other. The evidence travels as facts of their incidents, so that it also works between
 * the agents of a fleet. Not thread-safe.
 */
final class StoreEvidence {

    /** It is shorter by one evaluation, so that the page which leaves its fold has the step for a store that serves. */
    private static final Duration SETTLED = Stores.RETURN_WITHIN.minus(IncidentLifecycle.REFRESH);

    private static final Set<Kind> KINDS =
            EnumSet.of(Kind.STORE_UNREACHABLE, Kind.STORE_SERVING, Kind.DEPENDENTS_CUT_OFF);

    private final CaseFile file;
    private IncidentBoard board = new IncidentBoard();
    private @Nullable Instant storeServesSince;

    /** It does not restart the two minutes, because it also holds for recovery periods and for one late scrape. */
    private boolean storeInDoubt;

    StoreEvidence(CaseFile file) {
        this.file = file;
    }

    void useOpenIncidents(IncidentBoard open) {
        board = open;
    }

    /** Takes the health of this cluster's store from the report, or from the fleet's incident, and returns it. */
    DcsHealth observe(HealthReport report) {
        DcsHealth health = new WatchedDcs(report, board::open);
        String store = Stores.of(file.plan());
        Incident incident = store == null ? null : board.open(store);
        Impact impact = incident == null ? null : incident.impact();
        boolean serves = store != null
                && !health.isDown(store)
                && (impact == null || impact.service() == Impact.Service.SERVING);
        storeServesSince = Instants.since(storeServesSince, serves, report.generatedAt());
        storeInDoubt = store != null && health.doubt(store) != null;
        return health;
    }

    /** Returns the dependents that cannot reach this cluster while the agent cannot see it, sorted. */
    List<String> witnesses(Instant now) {
        Service service = file.state().service(now);
        boolean unseen = !service.ready()
                && !service.fails()
                && file.state().members().stream().anyMatch(member -> member.scrapeFailure() != null);
        if (!unseen) {
            return List.of();
        }
        return board.openIncidents().stream()
                .filter(incident -> incident.facts().stream()
                        .anyMatch(fact -> fact.kind() == Kind.STORE_UNREACHABLE
                                && file.plan().watched().equals(fact.detail())))
                .map(Incident::watched)
                .sorted()
                .toList();
    }

    /** Returns the facts with the present evidence in place of any earlier one. */
    List<IncidentFact> addTo(List<IncidentFact> facts, List<String> witnesses, Instant now) {
        List<IncidentFact> evidence = new ArrayList<>();
        String store = Stores.of(file.plan());
        List<String> cutOff = store == null ? List.of() : membersWithoutStore();
        if (!cutOff.isEmpty() && cutOff.size() == file.members().size()) {
            evidence.add(new IncidentFact(Kind.STORE_UNREACHABLE, List.of(), List.of(), null, store));
        }
        if (!cutOff.isEmpty()
                && !storeInDoubt
                && storeServesSince != null
                && !now.isBefore(storeServesSince.plus(SETTLED))) {
            evidence.add(new IncidentFact(Kind.STORE_SERVING, cutOff, List.of(), null, store));
        }
        if (!witnesses.isEmpty()) {
            evidence.add(new IncidentFact(Kind.DEPENDENTS_CUT_OFF, List.of(), List.of(), null, Prose.list(witnesses)));
        }
        return Stream.concat(evidence.stream(), facts.stream().filter(fact -> !KINDS.contains(fact.kind())))
                .toList();
    }

    private List<String> membersWithoutStore() {
        return file.verdicts().symptoms().stream()
                .filter(each -> !each.recovering() && DcsDiagnosis.isLossOfStore(each.condition(), file))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .distinct()
                .sorted()
                .toList();
    }
}
