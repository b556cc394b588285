/** The interop profile against real op-geth nodes: {@code scripts/benchmark interop}. */
@NullMarked
package io.quorumwatch.lab.interop;

import org.jspecify.annotations.NullMarked;
