/** What has happened around an incident: who was notified, what has ended, and who acknowledged it. No rule or diagnosis reads it. */
@NullMarked
package io.quorumwatch.incident.activity;

import org.jspecify.annotations.NullMarked;
