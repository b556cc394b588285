package io.quorumwatch.source.rpc;

/** Each lane has its own connection and one request in flight, so a slow historical query never delays new blocks. */
public enum Lane {
    HEAD,
    BACKFILL
}
