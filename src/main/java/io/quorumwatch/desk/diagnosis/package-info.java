/**
 * The interface that a profile's Java diagnoses implement, and what they return.
 */
@NullMarked
package io.quorumwatch.desk.diagnosis;

import org.jspecify.annotations.NullMarked;
