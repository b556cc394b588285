/** States an incident in a few sentences. Notifications, the API and the web UI share this text. */
@NullMarked
package io.quorumwatch.incident.summary;

import org.jspecify.annotations.NullMarked;
