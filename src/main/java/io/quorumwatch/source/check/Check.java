package io.quorumwatch.source.check;

import io.vertx.core.Future;

/** One kind of check of one member. Runs never overlap, and the caller enforces their deadline. */
interface Check {
    /** A failed future is classified by {@link CheckResult#of}. */
    Future<CheckResult> run(CheckRun run);

    /** The name or address that the run connects to. */
    default String host(CheckRun run) {
        return run.endpoint().host();
    }
}
