@NullMarked
package io.quorumwatch.health.blindspot;

import org.jspecify.annotations.NullMarked;
