package io.unidatum.exchange.custody.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.audit.reconciliation.GuardedRuns;
import io.unidatum.exchange.custody.NetworkHarness;
import io.unidatum.exchange.custody.PayoutViews;
import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.fixtures.chains.Bitcoind;
import io.unidatum.exchange.fixtures.chains.RegtestNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledIf;

/** Tests Bitcoin deposits and withdrawals end to end. */
class BitcoinTest extends NetworkHarness {
    private static final String OUTSIDE = TestNetwork.bitcoinAddress(2);
    private static final String COLD = TestNetwork.bitcoinAddress(3);
    private static final String TAPROOT = "bcrt1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqc8gma6";
    private static final String STATES = "SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals";
    private static final String DEPOSITS = "SELECT string_agg(state, ' ' ORDER BY seen_at) FROM network_deposits";
    private static final String SENT = "SELECT count(*) FROM network_payouts";

    private final String name;
    private RegtestNode node;

    BitcoinTest(final TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
    }

    @Override
    protected void prepare() throws Exception {
        node = RegtestNode.launch(name);
        settings = TestNetwork.bitcoin(node.url(), "\"cold_address\": \"" + COLD + "\",");
    }

    @BeforeEach
    void fund() throws Exception {
        node.pay(new Addresses(settings).wallets().get(0), 20 * ONE);
        node.mine(6);
        runUntil("SELECT next_height FROM network_scans", "117");
    }

    @AfterEach
    void stopNode() {
        CloseHelper.close(node);
    }

    @Test
    void shouldCreditDepositsOnceThoughBlocksAreReplaced() throws Exception {
        node.pay(address(ALICE), 3 * ONE);
        node.mine(1);
        runUntil(DEPOSITS, "seen");
        node.drop(1);
        node.mine(2);
        runUntil(DEPOSITS, "credited");
        assertThat(balance(ALICE, BTC)).isEqualTo(3 * ONE);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldShowAPendingDepositUntilItIsReplaced() throws Exception {
        node.pay(address(ALICE), 3 * ONE);
        runUntil(DEPOSITS, "waiting");
        node.replace(address(ALICE), ONE);
        runUntil(DEPOSITS, "gone waiting");
        node.mine(2);
        runUntil(DEPOSITS, "gone credited");
        assertThat(balance(ALICE, BTC)).isEqualTo(ONE);
    }

    @Test
    @Slow
    void shouldCreditARewardAfterAHundredBlocks() throws Exception {
        exchange.createAccount(RegtestNode.MINER_ACCOUNT);
        address(RegtestNode.MINER_ACCOUNT);
        node.mine(99);
        runUntil("SELECT count(*) FROM network_deposits WHERE is_mined", "99");
        runFor(3);
        assertThat(exchange.deposits()).isZero();
        node.mine(1);
        runUntil(() -> balance(RegtestNode.MINER_ACCOUNT, BTC) / ONE, 50L);
    }

    @Test
    void shouldPayWithdrawalsTogether() throws Exception {
        withdraw(BTC, ONE, OUTSIDE.toUpperCase(Locale.ROOT));
        final long second = withdraw(BTC, 2 * ONE, TAPROOT);
        withdraw(BTC, 500, OUTSIDE);
        withdraw(BTC, ONE, OUTSIDE.replace('q', 'p'));
        runUntil(SENT, "2");
        assertThat(text("SELECT count(DISTINCT transaction_ids) FROM network_payouts"))
                .isEqualTo("1");
        node.mine(1);
        assertReconciled();
        runUntil(STATES, "1 1 3 3");
        node.mine(1);
        runUntil(STATES, "2 2 3 3");
        assertThat(node.received(2)).containsEntry(OUTSIDE, ONE).containsEntry(TAPROOT, 2 * ONE);
        assertThat(text("SELECT encode(transaction_id, 'hex') FROM withdrawals WHERE withdrawal_id = " + second))
                .isEqualTo(text("SELECT transaction_ids[1] FROM network_payouts WHERE withdrawal_id = " + second));
        assertThat(text("SELECT string_agg(reason, '; ' ORDER BY withdrawal_id) FROM withdrawals WHERE state = 3"))
                .isEqualTo("too little for bitcoin; not an address of bitcoin");
        // The change is split into several outputs for later withdrawals.
        assertThat(text("SELECT count(*) FROM network_coins WHERE spent_height IS NULL"))
                .isEqualTo("4");
        assertReconciled();
    }

    @Test
    @Slow
    void shouldNotLockTheLargestCoinForATinyWithdrawal() throws Exception {
        addCoin(ONE / 100);
        withdraw(BTC, ONE / 1_000, OUTSIDE);
        runUntil(SENT, "1");
        withdraw(BTC, ONE / 10, TAPROOT);
        runUntil(SENT, "2");
        node.mine(1);
        assertThat(node.received(1)).containsEntry(OUTSIDE, ONE / 1_000).containsEntry(TAPROOT, ONE / 10);
    }

    @Test
    @Slow
    void shouldPayPastADoubtfulCoinAndAWithdrawalAboveTheLimit() throws Exception {
        addCoin(3 * ONE);
        execute("UPDATE network_coins SET units = units + 1 WHERE units = " + 3 * ONE);
        withdraw(BTC, 22 * ONE, TAPROOT);
        withdraw(BTC, 2 * ONE, OUTSIDE);
        runUntil(SENT, "1");
        node.mine(1);
        assertThat(node.received(1)).containsEntry(OUTSIDE, 2 * ONE).doesNotContainKey(TAPROOT);
    }

    @Test
    @Slow
    void shouldOfferThePoolsMinimumWithoutAnEstimate() throws Exception {
        node.imitateFullPool(20, true);
        final long id = withdraw(BTC, ONE, OUTSIDE);
        runUntil(SENT, "1");
        assertThat(new PayoutViews(dataSource, ALICE).withdrawal(id)).containsEntry("status", "sent");
        node.mine(1);
        assertThat(node.received(1)).containsEntry(OUTSIDE, ONE);
    }

    @Test
    @Slow
    void shouldRepriceARejectedPaymentAndShowItAsSentOnlyThen() throws Exception {
        final PayoutViews views = new PayoutViews(dataSource, ALICE);
        node.imitateFullPool(20, false);
        final long id = withdraw(BTC, ONE, OUTSIDE);
        runUntil(SENT, "1");
        assertThat(views.withdrawal(id))
                .containsEntry("status", "pending")
                .containsEntry("transaction_id", null)
                .containsEntry("reason", "waiting for the network to accept the payment");
        runUntil(() -> views.withdrawal(id).get("status"), "sent");
        final Object shown = views.withdrawal(id).get("transaction_id");
        node.mine(2);
        runUntil(STATES, "2");
        assertThat(views.withdrawal(id)).containsEntry("transaction_id", shown);
        assertThat(node.received(2)).containsEntry(OUTSIDE, ONE);
    }

    @Test
    @Slow
    void shouldPayOnceThoughTheRecordsAreLost() throws Exception {
        backUp();
        withdraw(BTC, ONE, OUTSIDE);
        runUntil(SENT, "1");
        restore();
        runUntil(SENT, "1");
        node.mine(2);
        runUntil(STATES, "2");
        assertThat(node.received(2)).containsEntry(OUTSIDE, ONE);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldRaiseTheFeeOfAStuckPaymentAndOmitManuallyEndedWithdrawals() throws Exception {
        withdraw(BTC, ONE, OUTSIDE);
        final long ended = withdraw(BTC, 2 * ONE, TAPROOT);
        runUntil(SENT, "2");
        endByHand(ended);
        runUntil("SELECT max(cardinality(transaction_ids)) FROM network_payouts", "2");
        node.mine(2);
        runUntil(STATES, "2 3");
        assertThat(node.received(2)).containsEntry(OUTSIDE, ONE).doesNotContainKey(TAPROOT);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldPauseOnlyOnceCoinsHaveLeftWithoutAWithdrawal() throws Exception {
        final GuardedRuns runs = new GuardedRuns(dataSource, false);
        execute("INSERT INTO balances VALUES (%d, %d, %d, 0, 1)".formatted(ALICE, BTC, 20 * ONE));
        node.pay(address(BOB), 3 * ONE);
        node.mine(2);
        runUntil(DEPOSITS, "credited");
        withdraw(BTC, 5 * ONE, OUTSIDE);
        runUntil(SENT, "1");
        assertThat(pausedAfterTwoRuns(runs)).as("with a payment in the pool").isEmpty();
        node.mine(1);
        assertThat(pausedAfterTwoRuns(runs)).as("with a payment in a block").isEmpty();

        spendBobsCoinElsewhere(3 * ONE);
        node.mine(1);
        assertThat(pausedAfterTwoRuns(runs)).containsExactly("BTC");
        withdraw(BTC, ONE, TAPROOT);
        runUntil(STATES, "2 1");
        runFor(3);
        assertThat(text(SENT)).isEqualTo("1");

        runs.release("ann");
        runs.release("ben");
        runUntil(SENT, "2");
    }

    @Test
    @Slow
    void shouldNotPayWithACoinThatOnlyPostgresHas() throws Exception {
        execute("UPDATE network_coins SET units = units + 1");
        withdraw(BTC, ONE, OUTSIDE);
        runUntilItSays("the node does not have coin");
        execute("UPDATE network_coins SET units = units - 1, account_id = 1001");
        execute("INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id, asset, units,"
                + " amount, state) SELECT sha256('x'), network, split_part(coin_id, ':', 1), address, account_id,"
                + " 'BTC', 1, 1, 'credited' FROM network_coins");
        restart();
        runUntilItSays("the node does not have coin");
        assertThat(text(SENT)).isEqualTo("0");
    }

    @Test
    @Slow
    void shouldMoveTheExcessToColdStorageAndOfferItsReturnAsAPsbt() throws Exception {
        node.pay(address(ALICE), 40 * ONE);
        node.mine(6);
        runUntil(() -> Files.readAllLines(folder.resolve("signed")).size(), 2);
        node.mine(1);
        // The balance of 60 BTC exceeds the hot wallet's maximum of 50 BTC, so all but 25 BTC move to cold storage.
        runUntil("SELECT sum(units) FROM network_coins WHERE account_id = -1", "" + 35 * ONE);
        assertReconciled();
        final ColdReturn back = new ColdReturn(settings, null, warning -> {});
        final String psbt = back.unsigned(settings.coin(), BigInteger.valueOf(ONE), dataSource);
        assertThat(psbt).startsWith("cHNidP8");
        assertThatThrownBy(() -> back.send(psbt)).hasMessageContaining("finalize");
        assertThatThrownBy(() -> back.unsigned(settings.coin(), BigInteger.valueOf(35 * ONE), dataSource))
                .hasMessageContaining("has only 35");
    }

    /** Needs a real node, because the calls depend on timing and cannot be replayed from a recording. */
    @Test
    @EnabledIf("hasRealNode")
    @Slow
    void shouldCreditAndPayOnceWhateverHappens() throws Exception {
        settings = TestNetwork.bitcoin(node.url(), "\"confirmations\": 5, \"replace_after_s\": 1,");
        backUp();
        restart();
        final Random random = new Random(37);
        final Map<String, Long> owed = new HashMap<>();
        long deposited = 0;
        node.mine(200);
        for (int i = 1; i <= 150; i++) {
            deposited += ONE / 10 + i;
            node.pay(address(BOB), ONE / 10 + i);
            owed.put(TestNetwork.bitcoinAddress(100 + i), ONE / 100 + i);
            withdraw(BTC, ONE / 100 + i, TestNetwork.bitcoinAddress(100 + i));
            runFor(2);
            switch (random.nextInt(12)) {
                case 0 -> restart();
                case 1 -> {
                    final int blocks = 1 + random.nextInt(3);
                    node.drop(blocks);
                    runFor(1);
                    node.mine(blocks + 1);
                }
                case 2, 3, 4, 5 -> node.mine(1);
                default -> runFor(1);
            }
            if (i == 75) {
                restore();
            }
        }
        runUntil(
                () -> {
                    node.mine(1);
                    return text("SELECT count(*) FROM withdrawals WHERE state = 2") + " " + exchange.deposits();
                },
                "150 150");
        assertThat(balance(BOB, BTC)).isEqualTo(deposited);
        assertThat(node.received(Integer.MAX_VALUE)).containsAllEntriesOf(owed);
        assertReconciled();
    }

    static boolean hasRealNode() {
        return Bitcoind.isGiven() || System.getenv("BTCD") != null;
    }

    private Set<String> pausedAfterTwoRuns(final GuardedRuns runs) throws Exception {
        reconcile(false);
        runs.run(List.of(settings), Set.of(settings.name()));
        runs.run(List.of(settings), Set.of(settings.name()));
        return runs.paused();
    }

    private void spendBobsCoinElsewhere(final long units) throws Exception {
        final BitcoinTransfer.Input coin = new BitcoinTransfer.Input(
                text("SELECT coin_id FROM network_coins WHERE account_id = " + BOB),
                units,
                settings.keys(TestNetwork.SEED).deposits().descend(0, (int) BOB).secret());
        final BitcoinTransfer.Output output = new BitcoinTransfer.Output(OUTSIDE, units - 1_000);
        new Nodes(settings)
                .first()
                .post(BitcoinTransfer.sign(List.of(coin), List.of(output), BitcoinChain.REGTEST)
                        .raw());
    }

    private void addCoin(final long units) throws Exception {
        node.pay(new Addresses(settings).wallets().get(0), units);
        node.mine(2);
        runUntil("SELECT next_height FROM network_scans", "119");
    }
}
