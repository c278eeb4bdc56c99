package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.audit.reconciliation.GuardedRuns;
import io.unidatum.exchange.audit.reconciliation.Report;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** A harness in which Alice's balances equal the wallets' holdings, so that no surplus can hide an accounting error. */
abstract class SolvencyHarness extends PayingHarness {
    AwkwardToken token;
    GuardedRuns runs;

    @BeforeEach
    void bookTheWallets() throws Exception {
        token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        runs = new GuardedRuns(dataSource, false);
        book(ETH, 40);
        book(USD, 40_000);
        catchUp();
    }

    /** Credits Alice without a deposit on the chain. */
    final void book(final int asset, final long whole) throws SQLException {
        execute("INSERT INTO balances AS b VALUES (%d, %d, %d, 0, 1)".formatted(ALICE, asset, whole * ONE)
                + " ON CONFLICT (account_id, asset_id) DO UPDATE SET available = b.available + excluded.available");
    }

    final void catchUp() throws Exception {
        anvil.mine(1);
        runUntil(
                () -> watch.hasRecoveredPayments()
                        && Long.parseLong(text("SELECT next_height FROM network_scans"))
                                > Long.decode(anvil.call("eth_blockNumber").asText()),
                true);
    }

    final Report check() throws Exception {
        return runs.run(List.of(settings), watch.hasRecoveredPayments() ? Set.of(settings.name()) : Set.of());
    }

    /**
     * Reconciles twice, and asserts that exactly these assets are paused. No funds move between the runs, so the second
     * confirms any shortfall that the first finds.
     */
    final void assertPausedAfterTwoRuns(final String... assets) throws Exception {
        check();
        final Report report = check();
        assertThat(runs.paused()).as(report.text()).containsExactlyInAnyOrder(assets);
    }

    static BigInteger dollars(final long whole) {
        return BigInteger.valueOf(whole * 1_000_000);
    }
}
