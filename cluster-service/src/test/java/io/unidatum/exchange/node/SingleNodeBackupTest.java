package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the smallest encrypted backup and restore. Every segment is hashed whole, so further members and snapshots are
 * left to {@link BackupTest}.
 */
@Timeout(120)
class SingleNodeBackupTest {
    private static final long ONE = 100_000_000L;
    private static final BackupCipher CIPHER = new BackupCipher("a key");

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @Test
    void shouldRestoreOntoAnEmptyFolderAndCancelOnlyTheOrdersOfTheBackup(@TempDir final Path directory) {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            final long orderId;
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                orderId = accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE))
                        .orderId();
            }
            cluster.awaitSameJournals();
            final List<TestJournal.Frame> kept = cluster.journal(0);
            final String driver = cluster.clientAeronDirectoryName() + "-backup";
            final Path backup =
                    new NodeBackup(cluster.members(), directory, CIPHER, driver, "127.0.0.1", () -> false).take();
            cluster.stopAll();
            IoUtil.delete(cluster.dataDir(0).toFile(), false);

            new BackupRestore(backup, CIPHER).restore(cluster.dataDir(0));
            cluster.startAll();

            cluster.awaitLeader();
            final long laterId;
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                assertThat(gateway.send(TestCommands.cancelOrder(FIRST_ACCOUNT, orderId))
                                .reason())
                        .isEqualTo(RejectReason.UNKNOWN_ORDER);
                laterId = accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE))
                        .orderId();
            }
            cluster.stopAll();
            cluster.startAll();
            cluster.awaitLeader();
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                accept(gateway, TestCommands.cancelOrder(FIRST_ACCOUNT, laterId));
            }
            cluster.awaitSameJournals();
            assertThat(cluster.journal(0)).startsWith(kept.toArray(TestJournal.Frame[]::new));
        }
    }
}
