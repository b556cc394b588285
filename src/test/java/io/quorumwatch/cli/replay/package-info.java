@NullMarked
package io.quorumwatch.cli.replay;

import org.jspecify.annotations.NullMarked;
