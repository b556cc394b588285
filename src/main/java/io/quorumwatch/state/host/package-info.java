/** Which host each member runs on, and which hosts are lost. */
@NullMarked
package io.quorumwatch.state.host;

import org.jspecify.annotations.NullMarked;
