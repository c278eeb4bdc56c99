package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.testing.Deadline;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Fills the journal quickly with mass quotes, each of which replaces a whole ladder of orders. Prices and quantities
 * are random, so that the events pack badly and the journal grows several times as fast as the Raft log.
 */
final class JournalLoad implements AutoCloseable {
    private static final long ONE = 100_000_000L;
    private static final long CENT = ONE / 100;
    private static final int LEVELS = CommandRules.MAX_QUOTES;
    private static final int REJECTED_LEVELS = 60;
    private static final long NO_INSTRUMENT = 99;
    private static final int WINDOW = 100;
    private static final long PARK_NS = 200_000;
    private static final long MAX_LAG = 2 * 1024 * 1024;

    private final SplittableRandom random = new SplittableRandom(1);
    private final ExchangeTestCluster cluster;
    private final TestSession gateway;
    private final TestSession adapter;
    private long sent;

    JournalLoad(final ExchangeTestCluster cluster) {
        this.cluster = cluster;
        gateway = cluster.connect(cluster.gatewayKey());
        adapter = cluster.connect(cluster.adapterKey());
    }

    /**
     * Sends a burst of mass quotes and waits until all members have journalled them. Does not acknowledge the journal.
     */
    void quote() {
        for (int i = 0; i < WINDOW; i++) {
            offer(TestCommands.massQuote(FIRST_ACCOUNT, DEC_USD, LEVELS, this::randomLevel));
        }
        accept(gateway, TestCommands.massQuote(FIRST_ACCOUNT, DEC_USD, Side.BUY, ONE, 90 * ONE, CENT, 0));
        adapter.poll();
        awaitFollowers();
    }

    /** Sends commands that are rejected, which grows the Raft log but not the journal. */
    void sendRejected() {
        for (int i = 0; i < WINDOW; i++) {
            final long price = (90 + sent++ % 2) * ONE;
            offer(TestCommands.massQuote(FIRST_ACCOUNT, NO_INSTRUMENT, Side.BUY, ONE, price, CENT, REJECTED_LEVELS));
        }
        awaitFollowers();
    }

    /** Parks under back pressure, because the nodes need the cores to relieve it. */
    private void offer(final TestCommands.Command command) {
        final Deadline deadline = Deadline.after(Duration.ofMinutes(2));
        while (!gateway.offer(command)) {
            if (deadline.hasPassed()) {
                throw new AssertionError("the cluster takes no more commands");
            }
            gateway.poll();
            LockSupport.parkNanos(PARK_NS);
        }
        gateway.poll();
    }

    /**
     * Bids stay below 90 USD and asks above 1,000 USD, clear of the tests' own orders. The account can afford any such
     * ladder, and adding the level keeps its prices distinct.
     */
    private void randomLevel(final MassQuoteEncoder.QuotesEncoder quote, final int level) {
        final boolean isBid = level % 2 == 0;
        final long step = isBid ? random.nextLong(1, 128) : random.nextLong(2_000, 1_000_000);
        quote.price((step * LEVELS + level) * CENT)
                .quantity(random.nextLong(1, 30_000) * CENT)
                .side(isBid ? Side.BUY : Side.SELL);
    }

    /** Waits for the followers, which can fall behind on a small machine. */
    private void awaitFollowers() {
        final long position = cluster.node(cluster.awaitLeader()).facts().journalPosition();
        ExchangeTestCluster.await("the other members to keep up", () -> {
            boolean areClose = true;
            for (int i = 0; i < cluster.size(); i++) {
                areClose &= cluster.node(i) == null || cluster.node(i).facts().recordedPosition() > position - MAX_LAG;
            }
            gateway.poll();
            adapter.poll();
            return areClose;
        });
    }

    /** Acknowledges the leader's journal up to its end. */
    void acknowledge(final String consumer) {
        final ServiceFacts facts = cluster.node(cluster.awaitLeader()).facts();
        accept(adapter, TestCommands.acknowledge(consumer, facts.lastSequence(), facts.journalPosition()));
    }

    @Override
    public void close() {
        gateway.close();
        adapter.close();
    }
}
