package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.custody.payments.WaitReason;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a doubtful withdrawal is held with a reason, without blocking the others. */
@Slow
class HeldPayoutTest extends PayingHarness {
    private static final String HELD = "SELECT count(*) FROM held_items_open";
    private static final String OTHER = "0x27b1fdb04752bbc536007a920d24acb045561c26";

    private PayoutViews views;

    @BeforeEach
    void openViews() {
        views = new PayoutViews(dataSource, ALICE);
    }

    @Test
    void shouldBoundAnAccountsFailedPayoutsUntilTwoOperatorsDecide() throws Exception {
        anvil.call("evm_setAutomine", false);
        for (int i = 0; i < 8; i++) {
            withdraw(ETH, ONE, OUTSIDE);
        }
        final long released = withdraw(ETH, ONE, OTHER);
        final long rejected = withdraw(ETH, ONE, OTHER);
        runUntil(() -> "0".equals(text(SENT)), false);
        runFor(2);
        assertThat(text(SENT)).isEqualTo("8");
        anvil.call("anvil_setCode", OUTSIDE, "0x5f5ffd");
        anvil.mine(1);
        runUntil(HELD, "2");
        assertThat(views.withdrawal(released))
                .containsEntry("reason", "held because earlier withdrawals have failed on the network");
        withdrawAsBob(ETH, "ETH", ONE);
        mineUntil(STATES, "3 3 3 3 3 3 3 3 1 1 2");

        views.decide(released, HeldItem.State.RELEASED);
        views.decide(rejected, HeldItem.State.REJECTED);
        mineUntil(STATES, "3 3 3 3 3 3 3 3 2 3 2");
        assertThat(anvil.balance(OTHER, false)).isEqualTo(ether(2));
    }

    @Test
    void shouldGiveOthersTheHourlyLimitThatAFailedPayoutTook() throws Exception {
        failInABlock(10_000 * ONE);

        withdrawAsBob(USD, "USD", 10_000 * ONE);

        mineUntil(STATES, "3 2");
    }

    @Test
    void shouldNotLetARefundUseUpTheHourlyLimitAgain() throws Exception {
        failInABlock(2_200 * ONE);
        withdraw(USD, 2_200 * ONE, OUTSIDE);
        runUntil(HELD, "1");

        execute("UPDATE withdrawals SET ended_at = ended_at - interval '1 hour'");
        mineUntil(STATES, "3 2");
        assertThat(text("SELECT count(*) FROM held_items")).isEqualTo("0");
    }

    @Test
    void shouldPayEtherWhileATokenFailsEveryCall() throws Exception {
        anvil.call("anvil_setCode", EthereumDevnet.TOKEN, "0x5f5ffd");
        anvil.mine(1);
        withdraw(USD, ONE, OUTSIDE);
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "1 2");
        assertThat(text(HELD)).isEqualTo("1");
    }

    @Test
    void shouldHoldWhileATokenIsPausedAndAvoidAFrozenWallet() throws Exception {
        final AwkwardToken token = AwkwardToken.install(anvil, EthereumDevnet.TOKEN);
        token.failSilently(true);
        token.freeze(wallets.get(0), true);
        token.pause(true);
        withdraw(USD, ONE, OUTSIDE);
        runUntil(HELD, "1");
        assertThat(text(SENT)).isEqualTo("0");
        token.pause(false);
        mineUntil(STATES, "2");
        assertThat(token.balance(OUTSIDE)).isEqualTo(BigInteger.valueOf(1_000_000));
    }

    @Test
    void shouldNotBlameTheRecipientForANodesErrorWhateverItsWording() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.lie("eth_estimateGas", ".+", "{\"error\":{\"code\":-32000,\"message\":\"out of gas\"}}");
            restart("", node.url());
            withdraw(ETH, ONE, OUTSIDE);
            runUntil(HELD, "1");
            restart("", node.url(), anvil.url());
            mineUntil(STATES, "2");
        }
    }

    @Test
    void shouldShowTheCustomerWhyAWithdrawalWaits() throws Exception {
        final long unfunded = withdraw(ETH, 100 * ONE, OUTSIDE);
        final long limited = withdraw(USD, 10_001 * ONE, OUTSIDE);
        runUntil(() -> watch.health().toMap().get("waitingWithdrawals"), 2);
        assertThat(views.withdrawal(unfunded)).containsEntry("reason", WaitReason.FUNDS.text());
        assertThat(views.withdrawal(limited)).containsEntry("reason", WaitReason.SIGNATURE.text());
    }

    private void failInABlock(final long dollars) throws Exception {
        anvil.call("evm_setAutomine", false);
        final long id = withdraw(USD, dollars, OUTSIDE);
        runUntil(SENT, "1");
        final String code =
                anvil.call("eth_getCode", EthereumDevnet.TOKEN, "latest").asText();
        anvil.call("anvil_setCode", EthereumDevnet.TOKEN, "0x5f5ffd");
        anvil.mine(1);
        anvil.call("anvil_setCode", EthereumDevnet.TOKEN, code);
        mineUntil(STATES, "3");
        vault.end(id);
    }

    private void withdrawAsBob(final int asset, final String name, final long amount) throws SQLException {
        final long id = exchange.requestWithdrawal(BOB, asset, amount, 0, OTHER);
        final String timeNs = text("SELECT (extract(epoch FROM requested_at) * 1e9)::bigint FROM withdrawals"
                + " WHERE withdrawal_id = " + id);
        vault.request(new Payment.Withdrawal(id, BOB, amount, Long.parseLong(timeNs)), name, 1, OTHER);
        decide(id, "accepted");
    }
}
