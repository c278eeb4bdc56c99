package io.unidatum.exchange.system;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading the journal in a node's folder, which shows what a restore loses if the ledger lags. */
class StoppedNodeJournalTest {
    private static final long ONE = 100_000_000L;

    @TempDir
    private Path folder;

    @Test
    @Slow
    void shouldReadTheSameEventsFromTheFolderAsFromTheRunningNode() throws IOException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(2);
            trade(cluster);
            await().until(() -> dump(cluster).stream().anyMatch(line -> line.contains("\"event\":\"Trade\"")));
            final String until = "--until=" + cluster.node(0).health().lastSequenceOr(0);
            final List<String> expected = dump(cluster, until);
            final String nodeDir = "--node-dir=" + cluster.dataDir(0);
            assertThat(dump(cluster, until, nodeDir)).isEqualTo(expected);

            cluster.stop(0);

            assertThat(dump(cluster, until, nodeDir)).isEqualTo(expected);
        }
    }

    @Test
    @Slow
    void shouldNotMistakeDamageInTheFolderOfAKilledNodeForTheEnd() throws IOException {
        final Map<String, String> settings = Map.of("DATA_DIR", folder.toString());
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(2);
            trade(cluster);
            await().until(() -> dump(cluster).stream().anyMatch(line -> line.contains("\"event\":\"Trade\"")));
            // The files of a running node are those that a kill would leave.
            final Path archive = Files.createDirectories(folder.resolve("killed/archive"));
            try (Stream<Path> files = Files.list(cluster.dataDir(0).resolve("archive"))) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, archive.resolve(file.getFileName()));
                }
            }
            final Object[] verify = {"journal", "verify", "--member=0", "--node-dir=" + archive.getParent()};
            assertThat(BackedUpExchange.run(settings, 0, verify)).contains("sequence 1 to ");

            try (DirectoryStream<Path> recordings = Files.newDirectoryStream(archive, "*.rec")) {
                for (final Path recording : recordings) {
                    try (RandomAccessFile file = new RandomAccessFile(recording.toFile(), "rw")) {
                        file.seek(512);
                        file.write(new byte[512]);
                    }
                }
            }

            assertThat(BackedUpExchange.run(settings, 1, verify)).contains("is missing or damaged at position");

            try (DirectoryStream<Path> recordings = Files.newDirectoryStream(archive, "*.rec")) {
                for (final Path recording : recordings) {
                    Files.write(recording, new byte[0]);
                }
            }
            assertThat(BackedUpExchange.run(settings, 1, verify)).contains("is missing or damaged at position 0");
        }
    }

    @Test
    void shouldNotMistakeAnEmptyFolderForAJournalWithoutEvents() {
        final Map<String, String> settings = Map.of("DATA_DIR", folder.toString());

        assertThat(BackedUpExchange.run(settings, 1, "journal", "verify", "--member=0", "--node-dir=" + folder))
                .contains("has no journal");
    }

    private static void trade(final ExchangeTestCluster cluster) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(
                    gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE));
            ExchangeTestCluster.accept(
                    gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.BUY, 100 * ONE, ONE));
        }
    }

    private List<String> dump(final ExchangeTestCluster cluster, final String... options) throws IOException {
        final String port = Integer.toString(cluster.members().get(0).firstPort());
        final Map<String, String> settings =
                Map.of("DATA_DIR", folder.toString(), "CLUSTER_HOSTS", "127.0.0.1", "CLUSTER_BASE_PORT", port);
        final Path output = folder.resolve("events.jsonl");
        final Stream<String> command = Stream.of("journal", "dump", "--member=0", "--after=2", "--output=" + output);
        BackedUpExchange.run(
                settings, 0, Stream.concat(command, Stream.of(options)).toArray());
        return Files.readAllLines(output);
    }
}
