/** Composes the message of an incident from its situations and facts. The API and the web UI show the same text with more detail. */
@NullMarked
package io.quorumwatch.incident.summary;

import org.jspecify.annotations.NullMarked;
