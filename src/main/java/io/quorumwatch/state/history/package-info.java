/** What happened to each member and link over time: starts, stops, pauses and refusals. Rules and diagnosis each feed their own copy. */
@NullMarked
package io.quorumwatch.state.history;

import org.jspecify.annotations.NullMarked;
