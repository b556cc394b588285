/** What the watchers report about a cluster, and the table in which the health aggregator keeps it. */
@NullMarked
package io.quorumwatch.state.verdict;

import org.jspecify.annotations.NullMarked;
