package io.quorumwatch.catalogue;

/**
 * A member that a forced change of the member list has dropped, and how it was last listed. It is stored as JSON.
 *
 * @param id empty if it was never matched to an entry of the list
 * @param peerUrl empty if the entry had none
 * @hidden
 */
public record DroppedVoter(String member, String id, String peerUrl) {}
