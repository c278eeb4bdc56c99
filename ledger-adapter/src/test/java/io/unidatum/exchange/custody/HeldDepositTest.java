package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.custody.deposits.DepositRecords;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests deposits of non-standard tokens, and nodes that lack traces or old state. The exchange has no hot wallets. */
@Slow
class HeldDepositTest extends EthereumHarness {
    private static final BigInteger HUNDRED = BigInteger.valueOf(100_000_000);
    private static final String IMMOVABLE =
            "pending 100: held because the token cannot be moved from the deposit address";
    private static final String UNCONFIRMED = "pending 1: held because the network's nodes do not confirm it yet";
    private static final String NO_STATE = "{\"error\":{\"code\":-32000,\"message\":\"missing trie node\"}}";

    private String confirmations = "2";

    @Override
    String usual() {
        return "\"confirmations\": " + confirmations + ",";
    }

    @ParameterizedTest(name = "returns false: {0}")
    @ValueSource(booleans = {false, true})
    void shouldHoldTokensAtAFrozenAddressEvenIfReleased(final boolean isSilent) throws Exception {
        final AwkwardToken token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        token.failSilently(isSilent);
        token.freeze(address(ALICE), true);
        token.transfer(address(ALICE), HUNDRED);
        token.transfer(address(BOB), HUNDRED);
        confirmUntil(BOB, "credited 100");
        assertThat(shown(ALICE)).containsExactly(IMMOVABLE);

        decideHeld("deposit", State.RELEASED, "ann", "ben");
        confirmUntil(ALICE, IMMOVABLE);
        token.freeze(address(ALICE), false);
        confirmUntil(ALICE, "credited 100");
        assertThat(text("SELECT count(*) FROM held_items")).isEqualTo("0");
    }

    @Test
    void shouldListAndCountEveryDepositOfAPausedToken() throws Exception {
        final AwkwardToken token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        token.transfer(address(ALICE), HUNDRED);
        token.transfer(address(BOB), HUNDRED);
        token.pause(true);
        confirmUntil(BOB, IMMOVABLE);
        assertThat(watch.health().toMap().get("troubles").toString()).contains(address(ALICE), address(BOB));
        try (Metrics metrics = new Metrics("ledger")) {
            final HeldItemCounts counts = new HeldItemCounts(0);
            counts.measure(metrics);
            counts.start(dataSource);
            counts.doWork();
            assertThat(metrics.scrape()).containsPattern("exchange_held_items\\{.*kind=\"deposit\".*} 2");
        }
        token.pause(false);
        runUntil(exchange::deposits, 2L);
        runUntil(() -> watch.health().toMap().get("troubles"), List.of());
    }

    @Test
    void shouldRaiseNoAlertForADepositThatAnyStrangerCanCause() throws Exception {
        try (Connection connection = dataSource.getConnection();
                Metrics metrics = new Metrics("ledger")) {
            for (final String id : List.of(HeldItem.UNLISTED_PREFIX + "01", "02")) {
                execute("""
                        INSERT INTO chain_deposits
                          (tx_id, chain, account_id, address, sender, amount, block_height, state)
                        VALUES ('%s', 1, %d, '', '', 1, 1, 'pending')""".formatted(id, ALICE));
                HeldItems.hold(connection, HeldItem.deposit(id, "decoin", ALICE, "DEC", 1), "reason", "detail");
            }
            final HeldItemCounts counts = new HeldItemCounts(0);
            counts.measure(metrics);
            counts.start(dataSource);
            counts.doWork();
            assertThat(metrics.scrape()).containsPattern("exchange_held_items\\{.*kind=\"deposit\".*} 1");
        }
    }

    @Test
    void shouldReleaseTheRemainderAfterATokensFee() throws Exception {
        final AwkwardToken token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        token.chargeFee(3);
        token.transfer(address(ALICE), HUNDRED);
        token.transfer(address(ALICE), HUNDRED);
        confirmUntil(ALICE, only(97), only(97));
        decideHeld("deposit", State.RELEASED, "ann", "ben");
        confirmUntil(ALICE, only(97), "credited 97");
    }

    @Test
    void shouldAskAgainIfATokenHasShrunkSinceTheOperatorsLooked() throws Exception {
        final AwkwardToken token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        token.transfer(address(ALICE), HUNDRED);
        token.rebase(80);
        confirmUntil(ALICE, only(80));
        token.rebase(50);
        decideHeld("deposit", State.RELEASED, "ann", "ben");
        confirmUntil(ALICE, only(50));

        // The larger balance counts only once its block is confirmed, and only up to the reported amount.
        token.rebase(200);
        retryHeld();
        assertThat(shown(ALICE)).containsExactly(only(50));
        confirmUntil(ALICE, "credited 100");
    }

    @Test
    void shouldReleaseADepositThatOnlyOneNodeTraced() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.imitate(Quirk.TRACE_TIMEOUTS);
            restart("", anvil.url(), node.url());
            anvil.send(null, ETHER, "5f5f5f5f" + "47" + "73" + address(ALICE).substring(2) + "5af1");
            confirmUntil(ALICE, UNCONFIRMED);
            restart();
            decideHeld("deposit", State.RELEASED, "ann", "ben");
            confirmUntil(ALICE, "credited 1");

            runUntil(() -> watch.health().status(), HealthStatus.UP);
            assertThat(text("SELECT count(*) FROM held_items_open")).isEqualTo("0");
        }
    }

    @Test
    void shouldNotReleaseARowThatNoNodeHasReported() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        runUntil("SELECT state FROM network_deposits", "seen");
        final byte[] id = DepositRecords.id(settings, new Arrival("0x12", address(ALICE), "ETH", ETHER));
        execute("UPDATE network_deposits SET transaction_id = '0x12', deposit_id = '\\x"
                + HexFormat.of().formatHex(id) + "'");
        final String held = "pending 1: held because the exchange has to check its record of it";
        confirmUntil(ALICE, held);
        decideHeld("deposit", State.RELEASED, "ann", "ben");
        confirmUntil(ALICE, held);
        assertThat(watch.health().toMap()).containsEntry("alarm", true);
        assertThat(exchange.deposits()).isZero();
    }

    @Test
    void shouldWaitWithoutAHoldWhileABalanceIsMissingOrNotUnderstood() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", anvil.url(), node.url());
            node.lie("eth_getBalance", ".+", NO_STATE);
            anvil.pay(address(ALICE), ETHER);
            anvil.mint(address(BOB), HUNDRED);
            confirmUntil(BOB, "credited 100");
            node.lie("eth_getBalance", ".+", "{\"result\":{}}");
            final long calls = node.calls("eth_getBalance");
            runUntil(() -> node.calls("eth_getBalance") > calls, true);
            assertThat(shown(ALICE)).containsExactly("pending 1");
            runUntilItSays("waits for a node");
            node.beHonest();
            confirmUntil(ALICE, "credited 1");
        }
    }

    /** The node keeps the state of only 128 blocks, so a block's state is pruned before the block is confirmed. */
    @Test
    void shouldNeedNoArchiveEvenWhenCatchingUp() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.imitate(Quirk.PRUNED_STATE);
            confirmations = "131";
            restart("", node.url());
            anvil.mint(address(ALICE), HUNDRED);
            runUntil(() -> shown(ALICE), List.of("pending 100"));
            anvil.mint(address(BOB), HUNDRED);
            anvil.mine(130);
            runUntil(() -> shown(ALICE), List.of("credited 100"));

            // The state of Bob's block was pruned before it was scanned. His balance is therefore read at the current
            // tip, which must be confirmed first.
            runFor(5);
            assertThat(shown(BOB)).containsExactly("pending 100");
            anvil.mine(130);
            runUntil(() -> shown(BOB), List.of("credited 100"));
        }
    }

    @ParameterizedTest(name = "one firm: {0}")
    @ValueSource(booleans = {false, true})
    void shouldApplyATierToASumThatIsSplit(final boolean isOneFirm) throws Exception {
        confirmations = "{\"0\": 1, \"150\": 10}";
        restart("");
        if (isOneFirm) {
            execute("UPDATE accounts SET master_account = " + ALICE + " WHERE account_id = " + BOB);
        }
        anvil.mint(address(ALICE), HUNDRED);
        anvil.mint(address(ALICE), HUNDRED);
        anvil.mint(address(BOB), HUNDRED);
        final String waits = "pending 100: together with other recent deposits, it needs more confirmations";
        confirmUntil(ALICE, waits, "credited 100");
        confirmUntil(BOB, isOneFirm ? waits : "credited 100");
        anvil.mine(6);
        runUntil(exchange::deposits, 3L);
    }

    private void confirmUntil(final long account, final String... deposits) throws Exception {
        anvil.mine(1);
        runUntil(() -> shown(account), List.of(deposits));
    }

    private static String only(final int dollars) {
        return "pending 100: held because only " + dollars + " USD of it has arrived";
    }
}
