/** What the ZooKeeper profile cannot express as data. */
@NullMarked
package io.quorumwatch.profile.zookeeper;

import org.jspecify.annotations.NullMarked;
