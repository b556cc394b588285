/** Connects to members, journal gateways and notification receivers with the shared client settings, and reads their responses. */
@NullMarked
package io.quorumwatch.client;

import org.jspecify.annotations.NullMarked;
