/** The contract between the scraper and a profile: what the profile wants requested, and the scrapes that it is given to read. */
@NullMarked
package io.quorumwatch.source.scrape.reader;

import org.jspecify.annotations.NullMarked;
