package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests payments that pass their simulation, but that the chain refuses on submission. */
@Slow
class RefusedPaymentTest extends PayingHarness {
    private static final String FILTERED = "0x" + "ab".repeat(20);
    private static final String HELD = "SELECT count(*) FROM held_items_open";
    private static final String EVERYTHING = "";

    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private volatile String filter = FILTERED.substring(2);
    private volatile boolean haveFeesRisen;

    @AutoClose
    private FaultyNode node;

    private PayoutViews views;

    @BeforeEach
    void filterTheChain() throws IOException {
        node = new FaultyNode(this::respond);
        restart("", node.url());
        views = new PayoutViews(dataSource, ALICE);
    }

    @Test
    void shouldPayOthersAlthoughEveryWalletHasARefusedPayment() throws Exception {
        withdraw(ETH, ONE, FILTERED);
        withdraw(ETH, ONE, FILTERED);
        runUntil(HELD, "2");

        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "3 3 2");

        for (final String transaction : refused) {
            anvil.response("eth_sendRawTransaction", transaction);
        }
        anvil.mine(1);
        assertThat(anvil.balance(FILTERED, false)).isZero();
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        assertThat(text(HELD)).isEqualTo("0");
        assertReconciled();
    }

    @Test
    void shouldHoldAPaymentThatBlocksNoOthersUntilTheChainAcceptsIt() throws Exception {
        final long id = withdraw(ETH, ONE, FILTERED);
        runUntil(HELD, "1");
        restart();
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "1 2");
        assertThat(views.withdrawal(id))
                .containsEntry("status", "pending")
                .containsEntry("reason", "held because the network refuses the payment");

        filter = null;
        mineUntil(STATES, "2 2");
        assertThat(anvil.balance(FILTERED, false)).isEqualTo(ETHER);
        assertThat(text("SELECT count(*) FROM held_items")).isEqualTo("0");
    }

    @Test
    void shouldRefundARejectedPaymentOnlyOnceItsNonceIsUsedUp() throws Exception {
        final long id = rejectWhileNothingIsMined(USD, 10_000 * ONE);
        anvil.mine(1);
        runUntil("SELECT count(cost) FROM network_flows", "1");
        assertThat(views.withdrawal(id)).containsEntry("status", "pending").containsEntry("transaction_id", null);

        mineUntil(STATES, "3");
        assertThat(views.withdrawal(id)).containsEntry("reason", "the network has refused the payment");
        assertReconciled();

        // The refused payment took all of hourly_limit.
        vault.end(id);
        execute("UPDATE withdrawals SET ended_at = ended_at - interval '1 hour'");
        withdraw(USD, ONE, OUTSIDE);
        mineUntil(STATES, "3 2");
    }

    @Test
    void shouldCompleteARejectedPaymentThatAnotherNodeMines() throws Exception {
        rejectWhileNothingIsMined(ETH, ONE);

        anvil.call("anvil_dropAllTransactions");
        anvil.call("eth_sendRawTransaction", refused.iterator().next());
        mineUntil(STATES, "2");

        assertThat(anvil.balance(FILTERED, false)).isEqualTo(ETHER);
        assertReconciled();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefundNothingIfTheChainRefusesEverythingForAWhile(final boolean doFeesRise) throws Exception {
        filter = EVERYTHING;
        for (int i = 0; i < 3; i++) {
            withdraw(ETH, ONE, OUTSIDE);
        }
        runUntil(HELD, "3");
        // The first payment blocks the third, so it is replaced by an empty transfer from its wallet to itself.
        final String wallet = wallets.get(0).substring(2).toLowerCase(Locale.ROOT);
        runUntil(() -> refused.stream().anyMatch(transaction -> transaction.contains(wallet)), true);

        filter = null;
        haveFeesRisen = doFeesRise;
        mineUntil("SELECT count(*) FROM withdrawals WHERE state = 1", "0");

        assertThat(text(STATES)).isEqualTo("2 2 2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(3));
    }

    @Test
    void shouldNotLetRefusedGasFundingBlockAWallet() throws Exception {
        filter = address(BOB).substring(2).toLowerCase(Locale.ROOT);
        anvil.mint(address(BOB), BigInteger.valueOf(5_000_000));
        mineUntil(refused::isEmpty, false);

        withdraw(ETH, 39 * ONE, OUTSIDE);
        mineUntil(STATES, "2");

        assertThat(text(HELD)).isEqualTo("0");
    }

    /** Returns once the empty transfer that replaces the payment is in the node's pool. */
    private long rejectWhileNothingIsMined(final int asset, final long amount) throws Exception {
        anvil.call("evm_setAutomine", false);
        final long id = withdraw(asset, amount, FILTERED);
        runUntil(HELD, "1");
        views.decide(id, HeldItem.State.REJECTED);
        runUntil(() -> anvil.call("txpool_status").path("pending").asText(), "0x1");
        return id;
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        final String forbidden = filter;
        if ("eth_sendRawTransaction".equals(method)
                && forbidden != null
                && parameters[0].toString().contains(forbidden)) {
            refused.add(parameters[0].toString());
            return Responder.error(Responder.SERVER_ERROR, "the recipient is not allowed on this chain");
        }
        if ("eth_sendRawTransaction".equals(method) && haveFeesRisen && refused.contains(parameters[0].toString())) {
            return Responder.error(Responder.SERVER_ERROR, "transaction underpriced");
        }
        return anvil.response(method, parameters);
    }
}
