/**
 * The released API for Java diagnoses, and the evidence that they read. It keeps this package name for compatibility; the diagnoses
 * themselves are in {@code incident.diagnosis}.
 */
@NullMarked
package io.quorumwatch.desk;

import org.jspecify.annotations.NullMarked;
