/** The conditions {@code backup-overdue} and {@code backup-unreadable}. Their watchers are registered as an application's own are, and use nothing else of the evaluation. */
@NullMarked
package io.quorumwatch.backup;

import org.jspecify.annotations.NullMarked;
