/** Checks that do what a client of a member would do, each on a new connection. There is one class per protocol. */
@NullMarked
package io.quorumwatch.source.check;

import org.jspecify.annotations.NullMarked;
