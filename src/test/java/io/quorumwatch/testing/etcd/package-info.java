/** Fault injection on real etcd, shared by the integration tests and the benchmark. */
@NullMarked
package io.quorumwatch.testing.etcd;

import org.jspecify.annotations.NullMarked;
