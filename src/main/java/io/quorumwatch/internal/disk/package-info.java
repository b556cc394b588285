/**
 * What everybody needs who keeps something on disk. Blocks; never used on an event loop.
 *
 * <p>Stands below everything, like {@link io.quorumwatch.time}.
 */
@NullMarked
package io.quorumwatch.internal.disk;

import org.jspecify.annotations.NullMarked;
