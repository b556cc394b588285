/** Decodes the files and timestamps that users write. */
@NullMarked
package io.quorumwatch.config.text;

import org.jspecify.annotations.NullMarked;
