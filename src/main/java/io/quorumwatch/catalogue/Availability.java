package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;

/**
 * What a firing condition means for a cluster's health status, at any severity.
 *
 * @hidden
 */
public enum Availability implements Word {
    /** The cluster still serves. */
    AFFECTED,
    /** The cluster does not serve, or its data cannot be trusted. */
    NOT_READY,
    /** The cluster may not serve. That gives status 503 too, but is not called an outage. */
    UNKNOWN
}
