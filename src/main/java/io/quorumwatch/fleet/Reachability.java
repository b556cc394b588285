package io.quorumwatch.fleet;

import java.util.Set;

/**
 * An agent's part in the exchange of {@link SecondOpinion}s.
 *
 * @param reached the number of members whose last scrape succeeded
 * @param unreachable the members whose last scrape failed
 * @param failure a token that changes whenever another member becomes unreachable
 * @param refutes the tokens of other agents whose unreachable members this agent has scraped since it received the token
 */
record Reachability(int reached, Set<String> unreachable, String failure, Set<String> refutes, boolean cutOff) {}
