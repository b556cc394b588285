/**
 * What processes say of their own health, read as if it were a metrics page.
 *
 * <p>A report has one status for all, one for each component, and details. Any service that responds in this format
 * can be watched; this agent's own {@code /health} does, too.
 */
@NullMarked
package io.quorumwatch.source.health;

import org.jspecify.annotations.NullMarked;
