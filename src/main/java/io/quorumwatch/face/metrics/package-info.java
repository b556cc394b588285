/**
 * Creates the registry and the Vert.x instance that an embedded agent needs.
 */
@NullMarked
package io.quorumwatch.face.metrics;

import org.jspecify.annotations.NullMarked;
