/** Restart advice: whether a member can be stopped now without interrupting its cluster. Pure functions of a snapshot and a time. */
@NullMarked
package io.quorumwatch.restart;

import org.jspecify.annotations.NullMarked;
