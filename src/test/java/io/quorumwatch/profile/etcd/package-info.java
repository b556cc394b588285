@NullMarked
package io.quorumwatch.profile.etcd;

import org.jspecify.annotations.NullMarked;
