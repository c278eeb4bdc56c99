package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests unsigned transfers, with which any client of a DeCoin node can mint DEC. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class MintedTransfersTest {
    private static final String CREDITED = "SELECT count(*) FROM chain_deposits WHERE state = 'credited'";

    private FundsHarness harness;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldSetAsideUnsignedDeposits() throws Exception {
        final SettlementContext ctx = FundsHarness.fastSettlement();
        ctx.developmentFunding = false;
        harness.start(FundsHarness.fastFunds(), ctx);
        final String address = harness.depositAddress(FIRST);
        for (final String minter : List.of("system", "genesis", "coinbase", "mining_reward")) {
            harness.mint(minter, address, 50 * DEC);
        }
        harness.pay(address, 3 * DEC);
        harness.runUntil("credited", () -> harness.number(CREDITED) == 1);
        assertThat(harness.column("SELECT sender || ' ' || state || ' ' || reason FROM chain_deposits"
                        + " WHERE state <> 'credited' ORDER BY 1"))
                .containsExactly(
                        "coinbase unclaimed MINTED",
                        "genesis unclaimed MINTED",
                        "mining_reward unclaimed MINTED",
                        "system unclaimed MINTED");
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 200 * DEC);
        assertThat(harness.ledger(FIRST)).isEqualTo(3 * DEC);
        assertThat(harness.exchange().deposits()).isEqualTo(1);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldNotCountUnsignedTransfersIntoAWallet() throws Exception {
        harness.exchange().book(FIRST, 5 * DEC);
        final SettlementContext ctx = FundsHarness.fastSettlement();
        ctx.developmentFunding = false;
        harness.start(FundsHarness.fastFunds(), ctx);
        final String missing = "the wallets hold 5 DEC less than the ledger";
        harness.runUntil("missing", () -> message().contains(missing));
        final String wallet = harness.text("SELECT address FROM settlement_wallets WHERE kind = 'clearing'");
        final String minted = harness.mint("system", wallet, 7 * DEC);
        final String flows = "SELECT coalesce(sum(amount), 0) FROM settlement_external_flows WHERE NOT counts";
        harness.runUntil("set aside", () -> harness.number(flows) == 7 * DEC);
        harness.client().post(minted).join();
        harness.runUntil("set aside again", () -> harness.number(flows) == 14 * DEC);
        assertThat(message()).contains(missing);
        harness.crash();
        final SettlementContext settlementContext = FundsHarness.fastSettlement();
        settlementContext.developmentFunding = false;
        harness.start(FundsHarness.fastFunds(), settlementContext);
        harness.runUntil("missing", () -> message().contains(missing));
        harness.pay(wallet, 5 * DEC);
        harness.runUntil("at rest", harness::isAtRest);
        assertThat(harness.number("SELECT sum(confirmed) FROM settlement_wallets"))
                .isEqualTo(5 * DEC);
        assertThat(harness.health()).containsEntry("status", "UP");
    }

    @Test
    void shouldCreditATransferOnceThatIsMintedTwiceUnderOneId() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        final String minted = harness.mint("system", address, 2 * DEC);
        harness.runUntil("credited", () -> harness.number(CREDITED) == 1);
        harness.node().faults().mining(false);
        harness.client().post(minted).join();
        harness.client().post(minted).join();
        harness.node().faults().mining(true);
        harness.runUntil(
                "seen again", () -> harness.number("SELECT max(repeated)::bigint FROM chain_deposits") == 4 * DEC);
        harness.pay(address, 3 * DEC);
        harness.runUntil("credited", () -> harness.number(CREDITED) == 2);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 4 * DEC);
        assertThat(harness.ledger(FIRST)).isEqualTo(5 * DEC);
    }

    @Test
    void shouldCountATwiceMintedTransferTwiceInDevelopment() throws Exception {
        harness.start();
        harness.runUntil("at rest", harness::isAtRest);
        final String wallet = harness.text("SELECT address FROM settlement_wallets WHERE kind = 'clearing'");
        final String minted = harness.mint("system", wallet, 2 * DEC);
        harness.client().post(minted).join();
        harness.runUntil(
                "both count", () -> harness.number("SELECT sum(confirmed) FROM settlement_wallets") == 4 * DEC);
        harness.client().post(minted).join();
        harness.runUntil("all count", () -> harness.number("SELECT sum(confirmed) FROM settlement_wallets") == 6 * DEC);
        harness.runUntil("at rest", harness::isAtRest);
    }

    private String message() {
        return String.valueOf(harness.health().get("message"));
    }
}
