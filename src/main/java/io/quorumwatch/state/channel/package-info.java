/** The event bus addresses within one agent, and how states and approvals travel on them. */
@NullMarked
package io.quorumwatch.state.channel;

import org.jspecify.annotations.NullMarked;
