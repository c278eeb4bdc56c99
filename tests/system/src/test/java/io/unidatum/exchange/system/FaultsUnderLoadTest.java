package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.DrillSession;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.AdapterPause;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.Wipe;
import io.unidatum.exchange.drills.judge.FundsJudge;
import io.unidatum.exchange.drills.load.FundsLoad;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs short versions of several drills. They kill the leader, wipe a follower, fence an adapter, kill all nodes, and
 * kill the databases, gateway, adapters and DeCoin node. Afterwards, every acknowledged order, cancel, trade, deposit
 * and withdrawal must be recorded exactly once, and all nodes, PostgreSQL and the DeCoin chain must agree.
 */
@UsesSharedExchange
@Slow
class FaultsUnderLoadTest {
    private static final int FIRST_ACCOUNT = 1031;
    private static final int ACCOUNTS = 10;
    private static final int REQUESTS_PER_SECOND = 100;
    private static final int MIN_ORDERS = 1_000;
    private static final int FIRST_FUNDS_ACCOUNT = 1061;
    private static final int FUNDS_ACCOUNTS = 20;
    private static final long FUNDS_PAUSE_MS = 500;
    private static final int MIN_FUNDS = 10;
    private static final long SEED = 42;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHORTLY = Duration.ofSeconds(1);

    private final RunningExchange exchange;

    FaultsUnderLoadTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /** Cancels the load's orders, because other test classes use the same markets and would trade against them. */
    @AfterEach
    void cancelOrders() {
        for (int i = 0; i < ACCOUNTS; i++) {
            exchange.trader(FIRST_ACCOUNT + i).cancelAllAsync().join();
        }
    }

    @Test
    void shouldLoseAndDuplicateNothingThatWasAcknowledged(@TempDir final Path folder) throws Exception {
        final LoadSettings settings =
                LoadSettings.of("t", ACCOUNTS, REQUESTS_PER_SECOND, SEED).from(FIRST_ACCOUNT);
        try (DrillSession session = DrillSession.begin(exchange, settings, folder);
                FundsLoad funds = new FundsLoad(exchange, FIRST_FUNDS_ACCOUNT, FUNDS_ACCOUNTS, SEED)) {
            funds.start(FUNDS_PAUSE_MS);
            inject(session);
            funds.stop();
            // Check funds before custody, because the chain is ahead of the records while a withdrawal is being paid.
            new FundsJudge(exchange, TIMEOUT).judge(funds, session.verdict());
            session.withCustody();
            assertThat(session.judge().problems()).isEmpty();
            assertThat(session.load().acknowledgements().total())
                    .as(session.load().counts().toString())
                    .isGreaterThan(MIN_ORDERS);
            assertThat(funds.deposits()).as(funds.summary()).hasSizeGreaterThan(MIN_FUNDS);
            assertThat(funds.withdrawals()).as(funds.summary()).hasSizeGreaterThan(MIN_FUNDS);
            assertThat(new LedgerQueries(exchange).number("SELECT count(*) FROM state_hashes"))
                    .isPositive();
        }
    }

    private void inject(final DrillSession session) {
        session.inject(new Kill(exchange, "leader", List.of(exchange.cluster().leader(TIMEOUT))), SHORTLY);
        session.inject(new Kill(exchange, "books", List.of("market-data", "redis", "postgres")), SHORTLY);
        exchange.run(0, "admin", "snapshot");
        session.inject(
                new Wipe(
                        exchange,
                        "follower",
                        exchange.cluster().followers(TIMEOUT).get(0)),
                SHORTLY);
        session.inject(new AdapterPause(exchange), SHORTLY);
        session.inject(
                new Kill(exchange, "gateway and chain", List.of("gateway", "ledger", "ledger-1", "decoin-devnet")),
                SHORTLY);
        session.inject(new Kill(exchange, "all three", RunningExchange.NODES), SHORTLY);
    }
}
