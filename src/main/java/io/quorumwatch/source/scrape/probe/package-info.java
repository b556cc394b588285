/** What a profile's probe requests over HTTP or gRPC, and what it returns. The scraper sends it. */
@NullMarked
package io.quorumwatch.source.scrape.probe;

import org.jspecify.annotations.NullMarked;
