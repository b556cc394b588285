/** Hosts, networks and disks that can fail. All of them exist only inside the namespaces that the lab is started in. */
@NullMarked
package io.quorumwatch.lab.testbed;

import org.jspecify.annotations.NullMarked;
