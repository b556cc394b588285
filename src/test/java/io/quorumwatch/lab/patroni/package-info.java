/** Patroni with PostgreSQL and etcd in the fault lab. */
@NullMarked
package io.quorumwatch.lab.patroni;

import org.jspecify.annotations.NullMarked;
