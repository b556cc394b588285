package io.quorumwatch.guard;

import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.RestartFacts;
import io.quorumwatch.web.RestartAdvisor;
import io.vertx.core.Future;

/** What the guard needs from the rest of the agent. */
public interface Advisor {

    /** See {@link RestartAdvisor#facts}. */
    Future<RestartFacts> facts(String cluster, String member);

    /** Whether the member served at its latest scheduled scrape. */
    boolean serves(String cluster, String member);

    Reservations reservations();

    static Advisor of(RestartAdvisor agent) {
        return new Advisor() {
            @Override
            public Future<RestartFacts> facts(String cluster, String member) {
                return agent.facts(cluster, member);
            }

            @Override
            public boolean serves(String cluster, String member) {
                return agent.serves(cluster, member);
            }

            @Override
            public Reservations reservations() {
                return agent.reservations();
            }
        };
    }
}
