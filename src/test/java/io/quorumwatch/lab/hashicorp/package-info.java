/** Vault, Nomad and Consul in the fault lab, each with its default Raft timeouts. */
@NullMarked
package io.quorumwatch.lab.hashicorp;

import org.jspecify.annotations.NullMarked;
