/** The causes and remedies that a profile declares, merged over the generic runbook. Immutable. */
@NullMarked
package io.quorumwatch.catalogue.runbook;

import org.jspecify.annotations.NullMarked;
