@NullMarked
package io.quorumwatch.profile.mosaik.discovery;

import org.jspecify.annotations.NullMarked;
