package io.quorumwatch.state;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;

/** Passes an immutable body by reference, for messages that never leave the JVM. */
record LocalCodec<T>(String name) implements MessageCodec<T, T> {

    @Override
    public void encodeToWire(Buffer buffer, T body) {
        throw new UnsupportedOperationException(name + " is local to one JVM");
    }

    @Override
    public T decodeFromWire(int position, Buffer buffer) {
        throw new UnsupportedOperationException(name + " is local to one JVM");
    }

    @Override
    public T transform(T body) {
        return body;
    }

    @Override
    public byte systemCodecID() {
        return -1;
    }
}
