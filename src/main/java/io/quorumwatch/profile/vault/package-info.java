/** What the Vault profile derives from successive scrapes. */
@NullMarked
package io.quorumwatch.profile.vault;

import org.jspecify.annotations.NullMarked;
