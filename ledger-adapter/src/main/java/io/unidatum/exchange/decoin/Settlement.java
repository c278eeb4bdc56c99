package io.unidatum.exchange.decoin;

import io.unidatum.exchange.ledger.CommittedSequence;
import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import javax.sql.DataSource;
import org.agrona.concurrent.AgentRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ledger companion for DeCoin settlement. It runs a {@link SettlementAgent} on its own thread. Thread safe. */
public final class Settlement implements LedgerCompanion {
    private static final Logger LOGGER = LoggerFactory.getLogger(Settlement.class);

    private final SettlementContext context;
    private final Watchdog watchdog = new Watchdog("decoin", Watchdog.DEFAULT_LIMIT);
    private final JournalTail tail = new JournalTail();
    private final CommittedSequence committed = new CommittedSequence();
    private AgentRunner runner;
    private Terms terms = Terms.always();
    private volatile SettlementAgent agent;
    private volatile DataSource source;

    /**
     * Validates the configuration without starting settlement.
     *
     * @throws IllegalArgumentException if a setting is missing or wrong.
     */
    public Settlement(final SettlementContext context) {
        context.conclude();
        this.context = context;
    }

    @Override
    public String name() {
        return SettlementHealth.SECTION;
    }

    @Override
    public SettlementHealth health() {
        if (agent == null) {
            return SettlementHealth.waiting("the ledger is not ready yet");
        }
        final SettlementHealth reported = agent.health();
        return reported.with(watchdog.check(reported.diagnosis()));
    }

    /** Whether settlement trusts the chain and its own records. Otherwise it pays nothing. */
    public boolean isRunning() {
        return health().state() == SettlementHealth.State.RUNNING;
    }

    @Override
    public DecListener decListener() {
        return tail;
    }

    @Override
    public void serve(final StatusServer server) {
        server.serve(TradeProofs.PATH, new TradeProofs(() -> source, tail, committed));
    }

    @Override
    public void measure(final Metrics metrics) {
        SettlementMetrics.register(metrics, this::health);
        watchdog.measure(metrics);
    }

    @Override
    public synchronized void terms(final Terms newTerms) {
        terms = newTerms;
    }

    @Override
    public synchronized void start(final DataSource dataSource) {
        source = dataSource;
        agent = new SettlementAgent(context, dataSource, terms, tail);
        runner = new AgentRunner(
                agent.wakeup(),
                ex -> LOGGER.error("unhandled error in the settlement thread", ex),
                null,
                watchdog.watch(agent));
        AgentRunner.startOnThread(runner, Daemons.named("settlement"));
    }

    @Override
    public void onCommitted(final long sequence) {
        committed.onCommitted(sequence);
        final SettlementAgent started = agent;
        if (started != null) {
            started.onCommitted(sequence);
        }
    }

    @Override
    public synchronized void close() {
        if (runner != null) {
            runner.close();
            runner = null;
        }
    }
}
