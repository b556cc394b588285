/** Which host each member runs on. */
@NullMarked
package io.quorumwatch.state.host;

import org.jspecify.annotations.NullMarked;
