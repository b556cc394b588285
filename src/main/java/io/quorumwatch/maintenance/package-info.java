/** Maintenance windows that are added at run time, and restart reservations: validation, persistence and replication within a fleet. */
@NullMarked
package io.quorumwatch.maintenance;

import org.jspecify.annotations.NullMarked;
