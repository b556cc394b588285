package io.quorumwatch.runtime;

import io.vertx.core.Future;
import java.util.function.Supplier;

/** One step of the agent's start. If it fails, the log has its name. */
record StartStep(String name, Supplier<Future<Void>> action) {}
