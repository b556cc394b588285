/**
 * The rules of the concerns that belong to one family of systems.
 */
@NullMarked
package io.quorumwatch.profile.concern;

import org.jspecify.annotations.NullMarked;
