/** States an incident in a few sentences. The API and the web UI show its summary, and people are sent a shorter message. */
@NullMarked
package io.quorumwatch.incident.summary;

import org.jspecify.annotations.NullMarked;
