package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.fixtures.cluster.ClusterRollback;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests a reader against three real nodes that lose part of their history and then produce no further events. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class ReaderHistoryTest {
    private final ExchangeTestCluster cluster = ExchangeTestCluster.launch(3);
    private JournalReader reader;
    private AgentRunner runner;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(runner, cluster);
    }

    @Test
    void shouldStopWhenTheClusterHasLostEventsThatWereRead() throws IOException {
        cluster.bootstrap(1);
        final ClusterRollback rollback = ClusterRollback.prepare(cluster);
        read(JournalPoint.START);
        final long sequence = deposit(1);
        final JournalPoint lost =
                await(status -> status.point().sequence() == sequence).point();

        rollback.run();
        assertStops(JournalFault.Kind.AHEAD, "is ahead of the leader's history: it holds sequence " + sequence);

        // The new history has the same length, so no frame arrives that could show the difference.
        assertThat(deposit(2)).isEqualTo(sequence);
        read(lost);
        assertStops(JournalFault.Kind.DIVERGED, "diverges from the leader's history");
    }

    @Test
    void shouldContinueThroughElectionsAndReplays() {
        cluster.bootstrap(1);
        read(JournalPoint.START);
        assertConfirms(deposit(1));

        final int oldLeader = cluster.awaitLeader();
        cluster.abort(oldLeader);
        cluster.awaitLeader();
        assertConfirms(deposit(2));

        // The only member that responds now is the one that lacks the last deposit.
        cluster.stopAll();
        cluster.start(oldLeader);
        assertThat(await(status -> !status.confirmed() && status.problem().contains("its journal ends at"))
                        .fault())
                .isNull();

        cluster.startAll();
        cluster.awaitLeader();
        assertConfirms(deposit(3));
    }

    private void assertConfirms(final long sequence) {
        assertThat(await(status -> status.confirmed() && status.point().sequence() == sequence)
                        .fault())
                .isNull();
    }

    private void assertStops(final JournalFault.Kind kind, final String reason) {
        final JournalReaderStatus stopped = await(status -> status.fault() != null);
        assertThat(stopped.fault().kind()).isEqualTo(kind);
        assertThat(stopped.problem()).contains(reason);
        assertThat(stopped.connected()).isFalse();
    }

    private JournalReaderStatus await(final Predicate<JournalReaderStatus> condition) {
        ExchangeTestCluster.await(
                "the reader", () -> reader.status().fault() != null || condition.test(reader.status()));
        return reader.status();
    }

    private void read(final JournalPoint startAfter) {
        CloseHelper.close(runner);
        final JournalAccess journal =
                new JournalAccess(cluster.members(), cluster.clientAeronDirectoryName(), "127.0.0.1");
        reader = new JournalReader(journal.readerContext(startAfter, new ExchangeView(1, 1, 1)));
        runner = new AgentRunner(new SleepingMillisIdleStrategy(1), Throwable::printStackTrace, null, reader);
        AgentRunner.startOnThread(runner);
    }

    private long deposit(final long amount) {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            return ExchangeTestCluster.accept(
                            operator,
                            TestCommands.deposit(ExchangeTestCluster.FIRST_ACCOUNT, ExchangeTestCluster.USD, amount))
                    .lastSequence();
        }
    }
}
