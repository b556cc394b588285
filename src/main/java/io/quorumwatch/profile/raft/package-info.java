/** An application's own Raft group, whose members each give one documented reply. */
@NullMarked
package io.quorumwatch.profile.raft;

import org.jspecify.annotations.NullMarked;
