/** What the notifier needs from the rest of the agent: its health, its turn in a fleet, and a listener for the state of delivery. */
@NullMarked
package io.quorumwatch.notify.agent;

import org.jspecify.annotations.NullMarked;
