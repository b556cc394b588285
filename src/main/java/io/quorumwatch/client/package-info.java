/** Applies the shared HTTP client settings to requests for members, journal gateways and notification receivers. */
@NullMarked
package io.quorumwatch.client;

import org.jspecify.annotations.NullMarked;
