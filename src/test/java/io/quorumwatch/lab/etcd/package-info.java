/** etcd as the system under test: how it runs, its own faults, and the causes that are accepted for each fault. */
@NullMarked
package io.quorumwatch.lab.etcd;

import org.jspecify.annotations.NullMarked;
