/** Tests of {@code io.quorumwatch.source.check}. */
@NullMarked
package io.quorumwatch.source.check;

import org.jspecify.annotations.NullMarked;
