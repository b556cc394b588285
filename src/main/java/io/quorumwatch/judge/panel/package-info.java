/** The list of concerns. */
@NullMarked
package io.quorumwatch.judge.panel;

import org.jspecify.annotations.NullMarked;
