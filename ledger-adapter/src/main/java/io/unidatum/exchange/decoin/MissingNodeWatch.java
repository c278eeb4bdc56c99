package io.unidatum.exchange.decoin;

import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import io.unidatum.exchange.runtime.health.SettlementHealth.State;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the place of {@link Settlement} if no DeCoin node is named, and reports settlement as stopped while the
 * exchange holds DEC. It changes no record, so settlement continues where it was once the node is named. Thread safe.
 */
public final class MissingNodeWatch implements LedgerCompanion {
    /** Describes the problem and its repair. */
    public static final String PROBLEM = "the exchange holds DEC, but DECOIN_NODE_URL is not set. Set it to the DeCoin "
            + "node's address, or to none if this DEC is not on DeCoin";

    private static final Logger LOGGER = LoggerFactory.getLogger(MissingNodeWatch.class);
    private static final long INTERVAL_S = 5;

    /** The balances count too, because a ledger that was rebuilt from the journal has no record of the wallets. */
    private static final String HOLDS_DEC = """
            SELECT EXISTS (SELECT FROM settlement_wallets WHERE confirmed > 0)
              OR EXISTS (SELECT FROM balances
                WHERE asset_id = (SELECT asset_id FROM assets WHERE name = 'DEC') AND (available <> 0 OR held <> 0))""";

    private static final SettlementHealth UNUSED = report(Diagnosis.of(HealthStatus.NOT_CONFIGURED, null), null);
    private static final SettlementHealth UNKNOWN =
            report(Diagnosis.of(HealthStatus.UNKNOWN, "PostgreSQL has not said whether the exchange holds DEC"), null);
    private static final SettlementHealth STOPPED =
            report(Diagnosis.down("settlement has stopped, trading continues: " + PROBLEM), State.STOPPED);

    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Daemons.named("settlement"));
    private volatile SettlementHealth health = UNKNOWN;

    /** Returns whether any account or wallet has DEC. */
    public static boolean holdsDec(final DataSource ledger) throws SQLException {
        return new Database(ledger).transact(connection -> Sql.is(connection, HOLDS_DEC));
    }

    @Override
    public String name() {
        return SettlementHealth.SECTION;
    }

    @Override
    public SettlementHealth health() {
        return health;
    }

    @Override
    public void measure(final Metrics metrics) {
        SettlementMetrics.registerState(metrics, this::health);
    }

    @Override
    public void start(final DataSource pool) {
        thread.scheduleWithFixedDelay(() -> poll(pool), 0, INTERVAL_S, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    void poll(final DataSource pool) {
        try {
            final boolean holdsDec = holdsDec(pool);
            if (holdsDec && health != STOPPED) {
                LOGGER.error("event=settlement_stopped message=\"{}\"", PROBLEM);
            }
            health = holdsDec ? STOPPED : UNUSED;
        } catch (final SQLException | RuntimeException ex) {
            // An outage of PostgreSQL must not resolve the alert.
            health = health == STOPPED ? STOPPED : UNKNOWN;
        }
    }

    private static SettlementHealth report(final Diagnosis diagnosis, final State state) {
        return new SettlementHealth(diagnosis, state, null, null, null);
    }
}
