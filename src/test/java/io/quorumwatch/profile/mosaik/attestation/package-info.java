@NullMarked
package io.quorumwatch.profile.mosaik.attestation;

import org.jspecify.annotations.NullMarked;
