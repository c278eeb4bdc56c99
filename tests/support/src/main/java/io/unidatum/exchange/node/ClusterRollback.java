package io.unidatum.exchange.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/** Makes a test cluster lose history, as if its machines had been reset to old disk images. */
public final class ClusterRollback {
    private final ExchangeTestCluster cluster;

    private ClusterRollback(final ExchangeTestCluster cluster) {
        this.cluster = cluster;
    }

    /** Restarts the cluster, and copies every member's data while it is down. */
    public static ClusterRollback prepare(final ExchangeTestCluster cluster) throws IOException {
        final ClusterRollback rollback = new ClusterRollback(cluster);
        cluster.awaitSameJournals();
        cluster.stopAll();
        for (int i = 0; i < cluster.size(); i++) {
            copy(cluster.dataDir(i), rollback.image(i));
        }
        cluster.startAll();
        cluster.awaitSameJournals();
        return rollback;
    }

    /** Restarts the cluster from the copies. */
    public void run() throws IOException {
        cluster.stopAll();
        for (int i = 0; i < cluster.size(); i++) {
            IoUtil.delete(cluster.dataDir(i).toFile(), false);
            Files.move(image(i), cluster.dataDir(i));
        }
        cluster.startAll();
        cluster.awaitLeader();
    }

    private Path image(final int memberId) {
        return cluster.dataDir(memberId).resolveSibling("image" + memberId);
    }

    /** Unlike {@link Files#copy}, cp keeps the segment files sparse. */
    private static void copy(final Path from, final Path to) throws IOException {
        final Process cp = new ProcessBuilder("cp", "-Rp", from.toString(), to.toString()).start();
        if (cp.onExit().join().exitValue() != 0) {
            throw new IOException("cannot copy " + from + " to " + to);
        }
    }
}
