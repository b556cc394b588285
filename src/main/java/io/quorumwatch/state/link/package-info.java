/** The links between members, and the groups that remain when links fail. */
@NullMarked
package io.quorumwatch.state.link;

import org.jspecify.annotations.NullMarked;
