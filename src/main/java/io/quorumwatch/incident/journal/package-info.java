/**
 * What must survive a restart, on disk: which conditions stood in which cluster, and what happened to its incidents.
 *
 * <p>The incident desk hands in a {@link io.quorumwatch.incident.journal.ClusterMemory} whenever it has changed, and the
 * {@link io.quorumwatch.incident.journal.Journal} writes it down a little later, beside the incidents that it hears of on the bus. An agent
 * that starts reads it all back as a {@link io.quorumwatch.incident.journal.Recollection}, and judges and desk go on from there.
 *
 * <p>On disk it is a row of files, {@code journal-00000001.jsonl} and so on, of {@link io.quorumwatch.incident.journal.JournalLine lines} that
 * each carry a hash over all that was written before: nothing can be changed or taken out without that being seen. Each file begins with
 * all that stands, so that the newest is enough for a start.
 */
@NullMarked
package io.quorumwatch.incident.journal;

import org.jspecify.annotations.NullMarked;
