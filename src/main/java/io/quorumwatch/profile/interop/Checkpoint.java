package io.quorumwatch.profile.interop;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The stored state of a cluster. It is one snapshot, so a block is never stored as checked without its open messages.
 *
 * @param detached the state of chains that currently have no member
 */
record Checkpoint(int version, List<ChainFollower.State> chains, List<ChainFollower.State> detached) {

    /** Increment when a stored record changes, and keep reading the older versions. */
    static final int VERSION = 1;

    private static final ObjectMapper JSON = new ObjectMapper()
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Preamble(int version) {}

    static Checkpoint parse(byte[] bytes) throws IOException {
        try {
            int version = JSON.readValue(bytes, Preamble.class).version();
            if (version != VERSION) {
                throw new IOException("unsupported checkpoint version " + version + ", expected " + VERSION);
            }
            Checkpoint checkpoint = JSON.readValue(bytes, Checkpoint.class);
            // A trial run, so that a damaged file cannot leave the real state half restored.
            Stream.concat(checkpoint.chains().stream(), checkpoint.detached().stream())
                    .forEach(state -> new ChainFollower(Objects.requireNonNull(state.member()), 0, (chain, kept) -> {})
                            .restore(state, 0));
            return checkpoint;
        } catch (JacksonException | RuntimeException damaged) {
            throw new IOException("the checkpoint is damaged", damaged);
        }
    }

    byte[] toBytes() throws IOException {
        return JSON.writeValueAsBytes(this);
    }
}
