/** What a configuration says about profiles: the user's own files, the keys that they allow, and a cluster's thresholds. */
@NullMarked
package io.quorumwatch.config.profile;

import org.jspecify.annotations.NullMarked;
