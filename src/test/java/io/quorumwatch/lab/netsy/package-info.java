/** Netsy in the fault lab. */
@NullMarked
package io.quorumwatch.lab.netsy;

import org.jspecify.annotations.NullMarked;
