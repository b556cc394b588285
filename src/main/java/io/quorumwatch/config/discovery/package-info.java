/** Where members are discovered, and what Kubernetes reports about their pods. */
@NullMarked
package io.quorumwatch.config.discovery;

import org.jspecify.annotations.NullMarked;
