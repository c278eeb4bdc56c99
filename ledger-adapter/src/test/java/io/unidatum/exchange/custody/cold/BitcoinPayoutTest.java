package io.unidatum.exchange.custody.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.custody.NetworkHarness;
import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.SyntheticBitcoin;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.KeyOrigin;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests Bitcoin payments with a fake node that refuses transactions and prunes its blocks. */
@Slow
class BitcoinPayoutTest extends NetworkHarness {
    private static final String FIRST = TestNetwork.bitcoinAddress(2);
    private static final String SECOND = TestNetwork.bitcoinAddress(4);
    private static final String THIRD = TestNetwork.bitcoinAddress(5);
    private static final String COLD = TestNetwork.bitcoinAddress(3);

    /** An address of witness version 2, which has no meaning yet. */
    private static final String FUTURE = "bcrt1zw508d6qejxtdg4y5r3zarvaryv2wuatf";

    private static final String STATES = "SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals";
    private static final String HELD = "SELECT string_agg(item, ' ' ORDER BY held_id) FROM held_items_open";
    private static final long SMALL_COIN = 1_000_000;

    private final SyntheticBitcoin chain = new SyntheticBitcoin();
    private ScriptedNode node;

    @Override
    protected void prepare() throws Exception {
        chain.estimate(6);
        node = new ScriptedNode(chain, Duration.ZERO);
        settings = TestNetwork.bitcoin(
                node.url(), "\"confirmations\": 1, \"replace_after_s\": 1, \"cold_address\": \"" + COLD + "\",");
    }

    @AfterEach
    void stopNode() {
        CloseHelper.close(node);
    }

    @Test
    void shouldSpendTheCoinThatOnlyALostReplacementUsedOnceNoReorgCanReviveIt() throws Exception {
        vault.end(payWithALostReplacement());
        vault.replace(folder.resolve("signed"), 0);
        restart();

        withdraw(BTC, SMALL_COIN / 2, SECOND);
        runUntilItSays("too few coins");
        passTheWatchedDepth();
        mineUntil("2 2");
        assertThat(chain.received(SECOND)).isEqualTo(SMALL_COIN / 2);
        assertReconciled();
    }

    /** The vault has not seen the first withdrawal end, so it still refuses the small coin, which fits best. */
    @Test
    void shouldSelectAgainWithoutACoinThatTheVaultRefuses() throws Exception {
        payWithALostReplacement();
        passTheWatchedDepth();
        fund(ONE);

        withdraw(BTC, SMALL_COIN / 2, SECOND);
        mineUntil("2 2");
        assertThat(chain.received(SECOND)).isEqualTo(SMALL_COIN / 2);
        assertThat(text("SELECT count(*) FROM network_coins WHERE spent_height IS NULL AND units = " + SMALL_COIN))
                .isEqualTo("1");
    }

    @Test
    void shouldPayTheRestOfABatchThatIsRefusedForSomeRecipients() throws Exception {
        chain.refusePaymentsTo(FUTURE);
        chain.refusePaymentsTo(FIRST);
        fund(ONE);
        for (final String recipient : List.of(FUTURE, SECOND, FIRST, THIRD, SECOND)) {
            withdraw(BTC, ONE / 10, recipient);
        }
        runUntil(chain::poolSize, 1);
        assertThat(text(STATES)).as("while the refused version can be mined").isEqualTo("1 1 1 1 1");

        restart();
        mineUntil("3 2 3 2 2");

        assertThat(chain.received(SECOND)).isEqualTo(ONE / 5);
        assertThat(chain.received(THIRD)).isEqualTo(ONE / 10);
        assertThat(text(HELD)).isNull();
        assertReconciled();
    }

    /** The refund costs the customer nothing, but the vault has counted the amount against its hourly limit of 10. */
    @Test
    void shouldNotLetARefusedWithdrawalUseUpTheHourlyLimitAgain() throws Exception {
        chain.refusePaymentsTo(FIRST);
        fund(10 * ONE);
        withdraw(BTC, 2 * ONE, FIRST);
        withdraw(BTC, ONE / 10, SECOND);
        mineUntil("3 2");

        withdraw(BTC, 2 * ONE, FIRST);
        runUntil("SELECT reason FROM held_items_open", "earlier withdrawals have failed on the network");
    }

    @Test
    void shouldRefundARefusedWithdrawalThatLocksTheOnlyCoinOnceItsReplacementIsFinal() throws Exception {
        chain.refusePaymentsTo(FIRST);
        fund(ONE);
        final long refused = withdraw(BTC, ONE / 10, FIRST);
        runUntil("SELECT count(*) FROM held_items_open", "1");
        withdraw(BTC, ONE / 10, SECOND);
        runUntil(chain::poolSize, 1);
        assertThat(text(STATES)).isEqualTo("1 1");
        mineUntil("3 1");
        vault.end(refused);
        mineUntil("3 2");
        assertThat(chain.received(FIRST)).isZero();
        assertThat(chain.received(SECOND)).isEqualTo(ONE / 10);
        assertReconciled();
    }

    @Test
    void shouldBlameNoRecipientIfTheNodeWordsAllRefusalsAlike() throws Exception {
        chain.hideReasons();
        chain.refusePaymentsTo(FIRST);
        fund(ONE);
        final long refused = withdraw(BTC, ONE / 10, FIRST);
        final long honest = withdraw(BTC, ONE / 5, SECOND);
        runUntil(HELD, refused + " " + honest);
        decideHeld("withdrawal", State.REJECTED, "ann", "ben");
        mineUntil("3 2");
        assertThat(chain.received(FIRST)).isZero();
        assertThat(chain.received(SECOND)).isEqualTo(ONE / 5);
    }

    /** The version that is mined omits the first withdrawal and pays the second. The newest one omits both. */
    @Test
    void shouldReportAsForgottenOnlyTheRefundedWithdrawalThatWasPaid() throws Exception {
        final String omitting = "SELECT count(*) FROM network_transactions WHERE omits";
        fund(ONE);
        final long first = withdraw(BTC, ONE / 10, FIRST);
        final long second = withdraw(BTC, ONE / 5, FIRST);
        runUntil(chain::poolSize, 1);
        endByHand(first);
        runUntil(omitting, "1");
        chain.refuseReplacements(true);
        endByHand(second);
        runUntil(omitting, "2");

        chain.minePool();
        runUntil("SELECT count(*) FROM network_transactions WHERE closed_at IS NULL", "0");

        assertThat(chain.received(FIRST)).isEqualTo(ONE / 5);
        assertThat(text("SELECT string_agg(withdrawal_id::text, ' ') FROM network_forgotten"))
                .isEqualTo(Long.toString(second));
    }

    /** The version that is mined is older than the only one that the new table receives from the vault. */
    @Test
    void shouldCompleteABatchThatAnEarlierVersionLeftUnconfirmed() throws Exception {
        final String open = "SELECT count(DISTINCT payment) FROM network_transactions WHERE closed_at IS NULL";
        fund(ONE);
        chain.refuseReplacements(true);
        withdraw(BTC, ONE / 10, FIRST);
        withdraw(BTC, ONE / 5, SECOND);
        runUntil("SELECT count(*) FROM network_transactions WHERE version = 2", "1");

        upgradeFromEarlierVersion();
        runUntil(open, "1");
        mineUntil("2 2");
        runUntil(open, "0");

        assertThat(chain.received(FIRST)).isEqualTo(ONE / 10);
        assertThat(chain.received(SECOND)).isEqualTo(ONE / 5);
        assertThat(chain.poolSize()).isZero();
        assertReconciled();
    }

    @Test
    void shouldPutThePreviousTransactionIntoAColdReturnThoughItsBlockIsPruned() throws Exception {
        final String previous = chain.mine(COLD, List.of(2 * ONE), 1);
        runUntil("SELECT count(*) FROM network_coins", "1");
        chain.prune();
        assertThat(psbt(new ColdReturn(settings, null, warning -> {}))).contains(previous);
    }

    /** Earlier releases did not store the transactions that pay the cold address. */
    @Test
    void shouldReadAPreviousTransactionThatIsNotStoredOrReportItMissing() throws Exception {
        final String previous = chain.mine(COLD, List.of(2 * ONE), 1);
        runUntil("SELECT count(*) FROM network_coins", "1");
        execute("TRUNCATE network_cold_transactions");
        final List<String> warnings = new ArrayList<>();
        final ColdReturn back = new ColdReturn(settings, null, warnings::add);
        assertThat(psbt(back)).contains(previous);
        assertThat(warnings).isEmpty();

        chain.prune();
        assertThat(psbt(back)).doesNotContain(previous);
        assertThat(warnings).singleElement().asString().contains("lacks transaction", "of block 1", "pruned");

        final KeyOrigin other = KeyOrigin.parse("[00000000/84h/0h/1h]" + settings.payoutKey() + "/0/0");
        assertThatThrownBy(() -> psbt(new ColdReturn(settings, other, warnings::add)))
                .hasMessageContaining("not of the cold address");
    }

    /** Completes a withdrawal whose first version is mined after a replacement has added the small coin. */
    private long payWithALostReplacement() throws Exception {
        fund(ONE / 10 + 2_000, SMALL_COIN);
        chain.refuseReplacements(true);
        final long id = withdraw(BTC, ONE / 10, FIRST);
        runUntil(chain::poolSize, 1);
        chain.estimate(30);
        runUntil(chain::mostInputsOffered, 2);
        mineUntil("2");
        assertThat(chain.received(FIRST)).isEqualTo(ONE / 10);
        chain.estimate(6);
        return id;
    }

    private void passTheWatchedDepth() {
        for (int i = 0; i < settings.watchedBlocks(); i++) {
            chain.minePool();
        }
    }

    private void fund(final Long... coins) throws Exception {
        chain.mine(new Addresses(settings).wallets().get(0), List.of(coins), 1);
        runUntil("SELECT count(*) FROM network_coins WHERE units = " + coins[0], "1");
    }

    /** Mines the next payment, and waits for the withdrawals' states. */
    private void mineUntil(final String states) throws Exception {
        runUntil(chain::poolSize, 1);
        chain.minePool();
        runUntil(STATES, states);
    }

    private String psbt(final ColdReturn back) throws Exception {
        final String text = back.unsigned(settings.coin(), BigInteger.valueOf(ONE), dataSource);
        return HexFormat.of().formatHex(Base64.getDecoder().decode(text));
    }
}
