/** The runner of probes and client checks, and the checks, which do what a client would do on a new connection. There is one class per protocol. */
@NullMarked
package io.quorumwatch.source.check;

import org.jspecify.annotations.NullMarked;
