package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.notify.Reason;
import java.time.Instant;

/**
 * A message that Slack would have got at a point in a recording.
 *
 * @param text its header and sections, each starting on a new line
 * @param incident the cluster's latest incident at that time
 */
public record SentMessage(Instant at, String watched, String text, Incident incident, Reason reason) {}
