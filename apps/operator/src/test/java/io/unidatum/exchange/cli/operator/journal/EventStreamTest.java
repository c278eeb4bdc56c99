package io.unidatum.exchange.cli.operator.journal;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.JournalLoad;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks against a real node that a consumer gets every event after its cursor, or an error that names the cause. */
@Slow
@Timeout(180)
class EventStreamTest {
    private static final String HOST = "127.0.0.1";
    private static final long ONE = 100_000_000L;
    private static final ObjectMapper JSON = new ObjectMapper();

    private ExchangeTestCluster cluster;

    @BeforeEach
    void launch() {
        cluster =
                ExchangeTestCluster.launch(1, ctx -> ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100));
        cluster.bootstrap(2);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldResumeAtTheStartInsideAFrameAndAtTheEnd() throws IOException {
        final long end = trade();
        final ByteArrayOutputStream live = new ByteArrayOutputStream();
        final long later;
        try (EventStream stream = new EventStream(cluster.members(), HOST, end, live)) {
            runUntil(stream, () -> stream.status().point().sequence() == end);
            assertThat(live.size()).isZero();
            later = trade();
            runUntil(stream, () -> stream.status().point().sequence() == later);
        }

        final List<JsonNode> all = read(0, later);
        assertThat(all).hasSize((int) later);
        assertThat(all.stream().filter(event -> event.path("event").asText().equals("Trade")))
                .extracting(trade -> trade.path("fields").path("tradeId").asLong())
                .containsExactly(1L, 2L);
        assertThat(parse(live)).isEqualTo(all.subList((int) end, all.size()));
        assertThat(positionOf(end - 1)).as("one frame").isEqualTo(positionOf(end));
        for (final long after : List.of(1L, end - 1)) {
            assertThat(read(after, later)).isEqualTo(all.subList((int) after, all.size()));
        }
    }

    @Test
    void shouldRefuseAnImpossibleCursorAndAClosedPipe() throws IOException {
        final long end = trade();

        assertFails(-1, "-1 is not a sequence");
        assertFails(end + 1, "sequence " + (end + 1) + " is beyond the journal's end, which is " + end);

        final Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream out = Channels.newOutputStream(pipe.sink());
                EventStream stream = new EventStream(cluster.members(), HOST, 0, out)) {
            assertThatThrownBy(() -> runUntil(stream, () -> false))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("the output cannot be written");
        }
    }

    @Test
    void shouldCrossTheGapOfARestoreOnlyFromASurvivingEvent(@TempDir final Path folder) throws IOException {
        final BackupCipher cipher = new BackupCipher("a key");
        final long kept = trade();
        cluster.awaitSameJournals();
        final String driver = cluster.clientAeronDirectoryName() + "-backup";
        final Path backup = new NodeBackup(cluster.members(), folder, cipher, driver, HOST, () -> false).take();
        final long lost = trade();
        cluster.stopAll();
        IoUtil.delete(cluster.dataDir(0).toFile(), false);
        new BackupRestore(backup, cipher).restore(cluster.dataDir(0));
        cluster.startAll();
        cluster.awaitLeader();
        final long end = trade();

        for (final long cursor : List.of(kept + 1, lost)) {
            assertFails(
                    cursor,
                    "sequence " + cursor + " was lost in a restore or take-over: discard what you have stored after "
                            + "sequence " + kept + ",");
        }
        final List<JsonNode> resumed = read(kept, end);
        assertThat(resumed.stream().filter(event -> event.has("afterGap"))).containsExactly(resumed.get(0));
        final long first = resumed.get(0).path("sequence").asLong();
        assertThat(first).isGreaterThan(lost);
        assertThat(read(first, end)).isEqualTo(resumed.subList(1, resumed.size()));
    }

    @Test
    void shouldResumeAtAnAcknowledgedEventAndRefuseATrimmedOne() throws IOException {
        final long early = trade();
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (cluster.node(0).facts().journalPosition() <= JournalLayout.TERM_LENGTH) {
                load.quote();
            }
        }
        final long stored = trade();
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            accept(operator, TestCommands.setRetention(0, 2));
            accept(operator, TestCommands.setConsumer("firm", true));
            accept(operator, TestCommands.acknowledge("firm", stored, positionOf(stored)));
        }
        cluster.takeSnapshot();
        final long end = trade();
        cluster.takeSnapshot();
        final String status = cluster.members().get(0).status();
        ExchangeTestCluster.await(
                "trimming", () -> Health.of(status).node().disk().journalStart() > 0);

        assertThat(read(stored, end)).hasSize((int) (end - stored));
        for (final long cursor : List.of(0L, early)) {
            assertFails(cursor, "the journal is trimmed, and no node can continue from sequence " + cursor + ":");
        }
    }

    /** Makes one trade, and returns the last sequence of the taker's command. */
    private long trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE));
            return accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.BUY, 100 * ONE, ONE))
                    .lastSequence();
        }
    }

    private long positionOf(final long sequence) {
        return ResumingReader.positionOf(cluster.members(), HOST, sequence);
    }

    private List<JsonNode> read(final long after, final long until) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (EventStream stream = new EventStream(cluster.members(), HOST, after, out)) {
            runUntil(stream, () -> stream.status().point().sequence() >= until);
        }
        return parse(out);
    }

    private void assertFails(final long after, final String message) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThatThrownBy(() -> {
                    try (EventStream stream = new EventStream(cluster.members(), HOST, after, out)) {
                        runUntil(stream, () -> out.size() > 0);
                    }
                })
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }

    private static void runUntil(final EventStream stream, final BooleanSupplier isDone) {
        ExchangeTestCluster.await("the stream", () -> {
            int work;
            do {
                work = stream.doWork();
            } while (work > 0);
            return isDone.getAsBoolean();
        });
    }

    private static List<JsonNode> parse(final ByteArrayOutputStream out) throws IOException {
        return JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(out.toByteArray())
                .readAll();
    }
}
