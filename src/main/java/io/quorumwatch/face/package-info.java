/**
 * Two released types that keep their package names for compatibility.
 */
@NullMarked
package io.quorumwatch.face;

import org.jspecify.annotations.NullMarked;
