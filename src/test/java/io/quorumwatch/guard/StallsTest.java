package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.client.PodObject;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallsTest {

    private static final String STATEFUL_SET = "system:serviceaccount:kube-system:statefulset-controller";
    private static final Decision PAUSED = Decision.refuse("profile-constraint", "The cluster is paused.");

    private final Stalls stalls = new Stalls();

    /** The caller retries 20 s before each dry run. */
    private void refuse(String user, Decision decision, int... seconds) {
        ObjectNode pod = JsonNodeFactory.instance.objectNode();
        pod.putObject("metadata").put("name", "orders-0").put("uid", "1");
        PodView pods = new PodView("", deleted -> {});
        pods.replace(JsonNodeFactory.instance.arrayNode().add(pod));
        for (int second : seconds) {
            Instant now = Instant.ofEpochSecond(second);
            stalls.add(new Removal("db", "orders-0", user, false, pod), new PodObject(pod, ""), now.minusSeconds(20));
            stalls.due(pods, now).forEach(refused -> refused.checked(decision, now));
        }
    }

    @Test
    void aRolloutThatIsHeldWithoutAnIncidentIsReportedUntilItMayContinue() {
        refuse(STATEFUL_SET, PAUSED, 0, 60, 119);
        assertThat(stalls.steps()).isEmpty();

        refuse(STATEFUL_SET, PAUSED, 120);
        assertThat(stalls.steps().get("db/orders-0")).endsWith("The cluster is paused.");

        refuse(STATEFUL_SET, Decision.atOnce("tolerated"), 140);
        assertThat(stalls.steps()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"admin, profile-constraint", STATEFUL_SET + ", condition-true"})
    void aRefusalThatAPersonHasReadOrAnIncidentExplainsIsNotReported(String user, String reason) {
        refuse(user, Decision.refuse(reason, "No."), 0, 600);

        assertThat(stalls.steps()).isEmpty();
    }
}
