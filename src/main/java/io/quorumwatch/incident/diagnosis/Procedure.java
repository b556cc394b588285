package io.quorumwatch.incident.diagnosis;

/**
 * All that a cause asks the operator to do.
 *
 * @param first the part that a message shows
 * @param restores whether that part supplies what the service lacks
 */
record Procedure(Instruction whole, Instruction first, boolean restores) {}
