package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.nio.file.Path;
import java.util.List;

/**
 * This node's identity, cluster membership and data folders. Immutable.
 *
 * @param memberId this node's index in {@code members}.
 */
public record LocalMember(
        List<MemberEndpoints> members,
        int memberId,
        Path dataDir,
        Path archiveDir,
        Path clusterDir,
        String aeronDirectoryName) {
    /** The addresses of this node. */
    public MemberEndpoints endpoints() {
        return members.get(memberId);
    }
}
