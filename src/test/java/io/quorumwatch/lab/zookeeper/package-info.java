/** ZooKeeper in the fault lab. */
@NullMarked
package io.quorumwatch.lab.zookeeper;

import org.jspecify.annotations.NullMarked;
