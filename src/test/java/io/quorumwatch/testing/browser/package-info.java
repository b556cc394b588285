/** Headless Chromium and a reverse proxy, for tests of the web UI. */
@NullMarked
package io.quorumwatch.testing.browser;

import org.jspecify.annotations.NullMarked;
