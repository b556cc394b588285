@NullMarked
package io.quorumwatch.profile.mosaik.universe;

import org.jspecify.annotations.NullMarked;
