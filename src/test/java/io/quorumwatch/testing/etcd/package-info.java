/** Real etcd with an agent and API faults, for the integration tests. */
@NullMarked
package io.quorumwatch.testing.etcd;

import org.jspecify.annotations.NullMarked;
