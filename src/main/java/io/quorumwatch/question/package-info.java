/** Answers a profile's questions from a cluster snapshot. It keeps no state, and runs only on request. */
@NullMarked
package io.quorumwatch.question;

import org.jspecify.annotations.NullMarked;
