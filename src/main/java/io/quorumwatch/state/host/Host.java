package io.quorumwatch.state.host;

import java.util.List;

/**
 * One machine with the watched members that run on it.
 *
 * @param name its declared name, or else its members' address
 * @param names all its declared names and addresses, sorted
 * @param members sorted by cluster and name
 */
public record Host(String name, boolean declared, List<String> names, List<Placement> members) {}
