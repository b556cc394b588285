/**
 * Runs the agent against one real node of each system other than etcd, on loopback. The configuration and the agent's privileges are read
 * from the system's manual page. {@code scripts/fetch-servers --all} provides the servers.
 */
@NullMarked
package io.quorumwatch.integration.servers;

import org.jspecify.annotations.NullMarked;
