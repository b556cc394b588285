/** Drills that lose members for good, and paste the commands that {@code quorumwatch recover} prints. */
package io.quorumwatch.lab.recovery;
