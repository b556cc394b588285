@NullMarked
package io.quorumwatch.blindspot;

import org.jspecify.annotations.NullMarked;
