/** Who still has the cluster's data. {@link io.quorumwatch.state.data.DataLedger} answers that for the page and for recovery. */
@NullMarked
package io.quorumwatch.state.data;

import org.jspecify.annotations.NullMarked;
