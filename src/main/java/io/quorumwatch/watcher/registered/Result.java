package io.quorumwatch.watcher.registered;

import io.quorumwatch.bus.UnknownReason;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call of a watcher.
 *
 * @param unknown why there is no answer; null if there is one
 */
record Result(boolean holds, @Nullable UnknownReason unknown, Map<String, Object> evidence) {

    static final Result NONE = new Result(false, UnknownReason.NOT_LOOKED_YET, Map.of());

    /** Its verticle has ended, which is no failure and no recovery. */
    static final Result UNDEPLOYED =
            new Result(false, UnknownReason.UNDETERMINED, Map.of("error", "the watcher was undeployed"));

    static Result of(@Nullable Boolean holds, Map<String, Object> evidence) {
        return holds == null
                ? new Result(false, UnknownReason.UNDETERMINED, evidence)
                : new Result(holds, null, evidence);
    }

    /** The result of a watcher's instances: it holds if any says so, and is unknown unless all others deny it. */
    static Result ofInstances(List<Result> results) {
        return results.stream()
                .filter(Result::holds)
                .findFirst()
                .or(() ->
                        results.stream().filter(each -> each.unknown() != null).findFirst())
                .or(() -> results.stream().findFirst())
                .orElse(NONE);
    }

    static Result failed(String error) {
        return new Result(false, UnknownReason.RULE_FAILED, Map.of("error", "the watcher " + error));
    }
}
