/** Tests of the decisions of {@code roll}, on a model in virtual time. */
@NullMarked
package io.quorumwatch.cli.roll;

import org.jspecify.annotations.NullMarked;
