package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.node.LocalTransferSigner;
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

    @ParameterizedTest
    @EnumSource(CustodyMode.class)
    void shouldMoveAllDecAndGoOnWithDepositsAndWithdrawals(final CustodyMode custody) throws Exception {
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

    @Test
    @Slow
    void shouldGoOnAfterCrashesAtAnyPoint() throws Exception {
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
    @Test
    void shouldSaveFromAThiefWhatIsLeft() throws Exception {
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

    private void start(final CustodyMode custody, final int seed, final int... oldSeeds) {
        final TransferSigner signer = new LocalTransferSigner(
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
