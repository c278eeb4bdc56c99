package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that real nodes send live frames for as long as they lead. */
class LiveClusterTest {
    private final ExchangeTestCluster cluster = ExchangeTestCluster.launch(3);
    private final List<Long> liveSequences = new CopyOnWriteArrayList<>();
    private JournalReader reader;
    private AgentRunner runner;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(runner, cluster);
    }

    @Test
    void shouldReceiveFramesLiveFromEachLeader() {
        cluster.bootstrap(1);
        final JournalReaderContext ctx = new JournalAccess(
                        cluster.members(), cluster.clientAeronDirectoryName(), "127.0.0.1")
                .readerContext(JournalPoint.START, new ExchangeView(1, 1, 1));
        ctx.feeds = 2;
        ctx.live = true;
        ctx.commitListener = (sequence, commitTimeNs) -> liveSequences.add(sequence);
        reader = new JournalReader(ctx);
        runner = new AgentRunner(new SleepingMillisIdleStrategy(1), Throwable::printStackTrace, null, reader);
        AgentRunner.startOnThread(runner);
        awaitALiveDeposit();

        cluster.abort(cluster.awaitLeader());
        cluster.awaitLeader();

        awaitALiveDeposit();
        assertThat(liveSequences).isSorted().doesNotHaveDuplicates();
        assertThat(reader.status().fault()).isNull();
    }

    /** Deposits until one arrives live. A replay may legitimately win while the machine is busy. */
    private void awaitALiveDeposit() {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.await("a live frame", () -> {
                ExchangeTestCluster.await("live frames", () -> reader.status().live());
                final long sequence = ExchangeTestCluster.accept(
                                operator,
                                TestCommands.deposit(ExchangeTestCluster.FIRST_ACCOUNT, ExchangeTestCluster.USD, 1))
                        .lastSequence();
                ExchangeTestCluster.await(
                        "the deposit", () -> reader.status().point().sequence() >= sequence);
                return liveSequences.contains(sequence);
            });
        }
    }
}
