package io.quorumwatch.source.check;

import io.quorumwatch.bus.Word;
import java.util.function.Function;

/** The values of a check's {@code protocol}. */
@SuppressWarnings("ImmutableEnumChecker")
public enum Protocol implements Word {
    HTTP(spec -> new HttpCheck(spec.http())),
    GRPC(spec -> new GrpcCheck(spec.http())),
    ZOOKEEPER(spec -> new ZooKeeperCheck()),
    POSTGRES(spec -> new PostgresCheck());

    final Function<CheckSpec, Check> factory;

    Protocol(Function<CheckSpec, Check> factory) {
        this.factory = factory;
    }
}
