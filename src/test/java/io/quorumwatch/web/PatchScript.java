package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;

/** A script that reserves a member or a host through the API, as the holder {@code patch-script}. */
record PatchScript(HttpProbe api, String token) {

    private static final String BODY = "{\"for\": \"10m\", \"holder\": \"patch-script\"}";

    /** Retries until the agent approves. */
    void reserve(String path) {
        Eventually.passes(
                "the reservation",
                Waiting.LIMIT,
                () -> assertThat(api.post(path, BODY, "Content-Type", "application/json", "X-Quorumwatch-Token", token)
                                .status())
                        .isEqualTo(201));
    }

    void end(String path) {
        assertThat(api.delete(path, "X-Quorumwatch-Token", token).status()).isEqualTo(200);
    }
}
