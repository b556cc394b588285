/** Facts about one member, such as whether it responds, takes part in its group and serves. */
@NullMarked
package io.quorumwatch.state.member;

import org.jspecify.annotations.NullMarked;
