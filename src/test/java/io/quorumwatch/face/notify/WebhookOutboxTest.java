package io.quorumwatch.face.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.JsonText;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebhookOutboxTest {

    private final Outbox outbox = Trouble.outbox(Kind.WEBHOOK, DeliveryGate.OPEN);

    /** All that is told now, one after the other. */
    private List<Incident> told() {
        List<Incident> told = new ArrayList<>();
        for (Notification next = outbox.next(Trouble.START); next != null; next = outbox.next(Trouble.START)) {
            told.add(JsonForm.read(Incident.class, JsonText.read(next.body())));
            outbox.delivered(next, Trouble.START);
        }
        return told;
    }

    private static Incident changed(String watched) {
        return Trouble.in(watched, 9, IncidentState.CHANGED, Trouble.firing("quorum-lost", Severity.PAGE));
    }

    @Test
    void eachThingThatHappensIsToldOnceAndAsOnTheBus() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told()).containsExactly(Trouble.opened("kv"));
        outbox.hear(changed("kv"));
        assertThat(told()).containsExactly(changed("kv"));
        assertThat(told()).isEmpty();
    }

    @Test
    void aReceiverThatWasAwayHearsHowThingsAreNowAndThatTheyAreNewToIt() {
        outbox.hear(Trouble.opened("kv"));
        outbox.hear(Trouble.opened("lab"));
        outbox.hear(changed("kv"));
        assertThat(told()).containsExactly(Trouble.opened("lab"), changed("kv").in(IncidentState.OPENED));
    }

    @Test
    void whatChangesWhileItIsToldIsToldAgain() {
        outbox.hear(Trouble.opened("kv"));
        Notification first = outbox.next(Trouble.START);
        assertThat(first).isNotNull();
        outbox.hear(changed("kv"));
        outbox.delivered(first, Trouble.START);
        assertThat(told()).hasSize(1);
    }

    @Test
    void forAReceiverThatNeverComesBackOnlySoManyWait() {
        for (int i = 0; i < IncidentOutbox.MAX_QUEUED + 5; i++) {
            outbox.hear(Trouble.opened("c" + i));
        }
        List<Incident> told = told();
        assertThat(told).hasSize(IncidentOutbox.MAX_QUEUED);
        assertThat(told.get(0).watched()).isEqualTo("c5");
    }

    @Test
    void anIncidentIsUntoldUntilItsEndHasArrived() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told()).hasSize(1);
        assertThat(outbox.untold()).containsExactly("kv-1");
        outbox.hear(over());
        assertThat(outbox.untold()).containsExactly("kv-1");
        assertThat(told()).containsExactly(over());
        assertThat(outbox.untold()).isEmpty();
    }

    @Test
    void whatAnAgentBeforeThisOneHasLeftUntoldStaysSoUntilItsEnd() {
        outbox.resume(Set.of("kv-1"));
        assertThat(told()).as("it may be open").isEmpty();
        assertThat(outbox.untold()).containsExactly("kv-1");
        outbox.hear(over());
        assertThat(told()).containsExactly(over());
        assertThat(outbox.untold()).isEmpty();
    }

    private static Incident planned(IncidentState state) {
        return Trouble.in("kv", 0, state, Trouble.planned("member-down", Severity.WARNING));
    }

    private static Incident over() {
        return Trouble.opened("kv").closed(Trouble.START.plusSeconds(60));
    }

    @Test
    void ofDeclaredWorkNobodyIsToldNotEvenThatItIsOver() {
        outbox.hear(planned(IncidentState.OPENED));
        outbox.hear(planned(IncidentState.CHANGED));
        outbox.hear(over());
        assertThat(told()).isEmpty();
    }

    @Test
    void whatTurnsOutToBeMoreThanDeclaredWorkIsNew() {
        outbox.hear(planned(IncidentState.OPENED));
        outbox.hear(changed("kv"));
        assertThat(told()).containsExactly(changed("kv").in(IncidentState.OPENED));
        outbox.hear(over());
        assertThat(told()).containsExactly(over());
    }

    @Test
    void whoWasToldOfAnIncidentIsToldThatItIsWorkNowAndThatItIsOver() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told()).hasSize(1);
        outbox.hear(planned(IncidentState.CHANGED));
        outbox.hear(over());
        assertThat(told()).containsExactly(over());
    }

    @Test
    void anIncidentOfAnAgentBeforeThisOneIsResolvedForWhoeverThatOneHasTold() {
        outbox.hear(planned(IncidentState.CHANGED));
        assertThat(told()).isEmpty();
        outbox.hear(over());
        assertThat(told()).containsExactly(over());
    }

    @Test
    void whatTurnsOutToBeMoreAfterARestartOfTheAgentIsOpenedToo() {
        outbox.hear(planned(IncidentState.CHANGED));
        outbox.hear(changed("kv"));
        assertThat(told()).containsExactly(changed("kv").in(IncidentState.OPENED));
    }
}
