@NullMarked
package io.quorumwatch.profile.mosaik.escalation;

import org.jspecify.annotations.NullMarked;
