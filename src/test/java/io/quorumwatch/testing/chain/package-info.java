/** Fake chains and JSON-RPC providers. */
@NullMarked
package io.quorumwatch.testing.chain;

import org.jspecify.annotations.NullMarked;
