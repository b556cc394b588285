/** A profile's JSON requests and their responses, and the filter that keeps only a part of a large one. */
@NullMarked
package io.quorumwatch.source.scrape.json;

import org.jspecify.annotations.NullMarked;
