/** The manual's examples of applications that use Quorumwatch, and the tests that run them. */
@NullMarked
package io.quorumwatch.example;

import org.jspecify.annotations.NullMarked;
