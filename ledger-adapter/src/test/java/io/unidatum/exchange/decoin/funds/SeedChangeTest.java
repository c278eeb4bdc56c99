package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.custody.PayoutViews;
import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.node.PostOutcome;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.testing.Slow;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rotation of the custody seed, which moves all DEC to new wallets while trading continues. */
@Execution(ExecutionMode.CONCURRENT)
class SeedChangeTest {
    private static final long FEE = 1_000;
    private static final String FAILED_PAYOUTS =
            "SELECT body FROM settlement_transfers WHERE kind = 'payout' AND state = 'failed'";

    private FundsHarness harness;
    private ScriptedExchange exchange;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        exchange = harness.exchange();
        exchange.book(FIRST, 100 * DEC);
        exchange.book(FIRST + 1, 50 * DEC);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldMoveAllDecOfPooledWallets() throws Exception {
        shouldMoveAllDecAndContinueWithDepositsAndWithdrawals(CustodyMode.POOLED);
    }

    @ParameterizedTest
    @EnumSource(value = CustodyMode.class, mode = EnumSource.Mode.EXCLUDE, names = "POOLED")
    @Slow
    void shouldMoveAllDecAndContinueWithDepositsAndWithdrawals(final CustodyMode custody) throws Exception {
        start(custody, 0);
        final String deposit = harness.depositAddress(FIRST + 2);
        harness.pay(deposit, 5 * DEC);
        harness.runUntil("at rest", () -> harness.isAtRest() && harness.ledger(FIRST + 2) == 5 * DEC);
        harness.crash();
        final List<String> old = addresses();

        start(custody, 1, 0);
        harness.pay(deposit, 2 * DEC);
        exchange.book(FIRST, -10 * DEC);
        exchange.book(FIRST + 1, 10 * DEC);
        final String paid = harness.outsider();
        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, FEE, paid);
        harness.runUntil("the withdrawal has ended", () -> exchange.ends() == 1);
        harness.runUntil(
                "all has moved", () -> harness.isAtRest() && isMoved(old) && harness.ledger(FIRST + 2) == 7 * DEC);

        assertThat(old)
                .allSatisfy(address -> assertThat(harness.balance(address)).isZero());
        assertThat(harness.received(paid)).isEqualTo(1);
        harness.assertChainEqualsLedger();
    }

    /** In a second rotation, the previous transit wallet itself belongs to the old seed. */
    @Slow
    @Test
    void shouldChangeTheSeedAgain() throws Exception {
        start(CustodyMode.POOLED, 0);
        final String deposit = harness.depositAddress(FIRST + 2);
        harness.runUntil("at rest", harness::isAtRest);
        for (int change = 1; change <= 2; change++) {
            harness.crash();
            final List<String> old = addresses();
            start(CustodyMode.POOLED, change, change == 1 ? new int[] {0} : new int[] {0, 1});
            harness.runUntil("all has moved", () -> harness.isAtRest() && isMoved(old));
        }

        harness.pay(deposit, DEC);
        harness.runUntil(
                "credited and swept",
                () -> harness.isAtRest() && harness.ledger(FIRST + 2) == DEC && harness.balance(deposit) == 0);
        harness.assertChainEqualsLedger();
    }

    @Slow
    @Test
    void shouldContinueAfterCrashesAtAnyPoint() throws Exception {
        start(CustodyMode.POOLED, 0);
        harness.runUntil("at rest", harness::isAtRest);
        final List<String> old = addresses();
        final Random random = new Random(5);
        for (int crash = 0; crash < 12; crash++) {
            harness.crash();
            start(CustodyMode.POOLED, 1, 0);
            harness.runFor(50 + random.nextInt(400));
        }

        harness.runUntil("all has moved", () -> harness.isAtRest() && isMoved(old));
        assertThat(old)
                .allSatisfy(address -> assertThat(harness.balance(address)).isZero());
        harness.assertChainEqualsLedger();
    }

    /** A thief has the old seed and is still draining its wallets. */
    @Slow
    @Test
    void shouldRescueTheRemainingFundsAfterATheft() throws Exception {
        start(CustodyMode.POOLED, 0);
        harness.runUntil("at rest", harness::isAtRest);
        final String thief = harness.outsider();
        harness.spendBehindTheBack(1, thief, 3 * DEC);
        harness.runUntil("stopped", () -> "STOPPED".equals(harness.health().get("state")));
        final List<String> old = addresses();
        harness.crash();

        start(CustodyMode.POOLED, 1, 0);
        harness.resume("CONTINUE");
        harness.runUntil("all that is left has moved", () -> isMoved(old));
        assertThat(old)
                .allSatisfy(address -> assertThat(harness.balance(address)).isZero());
        harness.runUntil("what is missing is known", () -> Long.valueOf(3 * DEC)
                .equals(harness.health().get("shortage")));

        harness.pay(harness.text("SELECT address FROM settlement_wallets WHERE wallet_id = 1000"), 3 * DEC);
        harness.runUntil("at rest", harness::isAtRest);
        harness.assertChainEqualsLedger();
    }

    @Slow
    @Test
    void shouldPayARefusedPayoutAgainOnlyOnceItsRetiredWalletIsDrained() throws Exception {
        final String address = harness.outsider();
        final long id = crashAfterARefusedPayout(address);
        final String other = address(0);

        start(CustodyMode.POOLED, 1, 0);
        harness.runUntil("the other wallet's DEC has moved", () -> !other.equals(address(0)));
        harness.runUntil("the operator is told", () -> fundsMessage().contains("wallet 1 of a retired seed"));
        assertThat(new PayoutViews(harness.dataSource(), FIRST).withdrawal(id))
                .containsEntry("reason", "waiting for proof that nothing was paid");

        // The refused wallet holds up no new withdrawal of the same account.
        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, FEE, harness.outsider());
        harness.runUntil("the new withdrawal has ended", () -> exchange.ends() == 1);
        assertThat(harness.received(address)).isZero();

        harness.node().faults().clear();
        harness.runUntil("both have ended", () -> exchange.ends() == 2);
        assertThat(harness.client().post(harness.text(FAILED_PAYOUTS)).join().kind())
                .isEqualTo(PostOutcome.Kind.REFUSED);
        assertThat(harness.balance(address)).isEqualTo(10 * DEC);
    }

    @Slow
    @Test
    void shouldPayARefusedPayoutAgainIfAThiefHasEmptiedItsWallet() throws Exception {
        final String address = harness.outsider();
        crashAfterARefusedPayout(address);
        harness.node().faults().clear();
        harness.spendBehindTheBack(1, harness.outsider(), 100 * DEC);

        start(CustodyMode.POOLED, 1, 0);
        harness.runUntil("the withdrawal has ended", () -> exchange.ends() == 1);

        assertThat(harness.balance(address)).isEqualTo(10 * DEC);
    }

    /** Has the node refuse every transfer of wallet 1, beginning with a payout of 10 DEC. Returns the withdrawal. */
    private long crashAfterARefusedPayout(final String recipient) throws Exception {
        start(CustodyMode.POOLED, 0);
        harness.runUntil("at rest", harness::isAtRest);
        // The fault matches an address anywhere in a transfer, and so its sender too.
        harness.node().faults().refusedRecipient(address(1));
        final long id = exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, 10 * DEC, FEE, recipient);
        harness.runUntil("refused", () -> harness.text(FAILED_PAYOUTS) != null);
        harness.crash();
        return id;
    }

    private String fundsMessage() {
        return String.valueOf(harness.funds().health().toMap().get("message"));
    }

    private String address(final int wallet) {
        return harness.text("SELECT address FROM settlement_wallets WHERE wallet_id = " + wallet);
    }

    private void start(final CustodyMode custody, final int seed, final int... oldSeeds) {
        final TransferSigner signer = new TransferSigner(
                seed(seed),
                Arrays.stream(oldSeeds).mapToObj(SeedChangeTest::seed).toList());
        final FundsContext ctx = FundsHarness.fastFunds();
        ctx.signer = signer;
        final SettlementContext settlementContext = FundsHarness.fastSettlement();
        settlementContext.custodyMode = custody;
        settlementContext.signer = signer;
        settlementContext.developmentFunding = oldSeeds.length == 0;
        harness.start(
                ctx,
                // After a rotation, development funding is off, so it cannot hide a loss.
                settlementContext);
    }

    /** Returns a numbered seed. The first is the harness's own, from which it derives deposit addresses. */
    private static MasterSeed seed(final int number) {
        final byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) number);
        return MasterSeed.of(bytes);
    }

    private List<String> addresses() {
        return harness.column("SELECT address FROM settlement_wallets WHERE kind <> 'deposit'");
    }

    private boolean isMoved(final List<String> old) {
        return addresses().stream().noneMatch(old::contains);
    }
}
