@NullMarked
package io.quorumwatch.internal.disk;

import org.jspecify.annotations.NullMarked;
