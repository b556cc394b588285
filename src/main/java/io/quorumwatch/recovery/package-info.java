/** Plans for the loss of members: what the agent remembers of them, which plan applies or why none does, and its commands. Pure. */
@NullMarked
package io.quorumwatch.recovery;

import org.jspecify.annotations.NullMarked;
