package io.unidatum.exchange.node.membership;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterException;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks {@code node-state.dat}, which holds the last term that the node voted in. Our Aeron patch stores redundant
 * copies of that term in the file.
 */
final class NodeStateCheck {
    private static final long LENGTH = 1024 * 1024;

    private NodeStateCheck() {}

    static Path file(final Path clusterDir) {
        return clusterDir.resolve(NodeStateFile.FILENAME);
    }

    /**
     * Checks the file without changing it.
     *
     * @param hasCopies false if an older build may have written to it.
     */
    static boolean isIntact(final Path clusterDir, final boolean hasCopies) throws IOException {
        if (!Files.exists(file(clusterDir)) || Files.size(file(clusterDir)) != LENGTH) {
            return false;
        }
        try (NodeStateFile state = new NodeStateFile(clusterDir.toFile(), false, 0)) {
            return !hasCopies || state.isCandidateTermIdIntact();
        } catch (final ClusterException | IllegalStateException | IndexOutOfBoundsException malformed) {
            return false;
        }
    }

    /** Creates the file or renews the copies of the term in it, and flushes it. */
    static void seal(final Path clusterDir) throws IOException {
        try (NodeStateFile state = new NodeStateFile(clusterDir.toFile(), true, 1)) {
            final NodeStateFile.CandidateTerm term = state.candidateTerm();
            state.updateCandidateTermId(term.candidateTermId(), term.logPosition(), term.timestamp());
        }
        DurableFiles.flush(file(clusterDir), clusterDir);
    }
}
