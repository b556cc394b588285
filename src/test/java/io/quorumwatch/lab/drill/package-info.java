/** Outages that an operator has to end by following the agent's messages. */
package io.quorumwatch.lab.drill;
