package io.unidatum.exchange.drills.mishap;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.mishap.Claims.Withdrawal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LivenessJudgeTest {
    private static final MishapAsset COIN = new MishapAsset(11, "COIN", false);
    private static final long AMOUNT = 500;

    private final Claims claims = new Claims();

    @Test
    void shouldRequireAnHonestWithdrawalToBePaidOnce() throws IOException {
        claims.add(new Withdrawal(COIN, AMOUNT, "0xAB", false));

        assertThat(withdrawal(ChainLedgerTotals.COMPLETED, AMOUNT)).isEmpty();
        assertThat(withdrawal("open", 0)).containsExactly("the honest withdrawal of 500 to 0xAB is open, on chain 0");
        assertThat(withdrawal(ChainLedgerTotals.COMPLETED, 0)).hasSize(1);
        assertThat(withdrawal(ChainLedgerTotals.COMPLETED, 2 * AMOUNT)).hasSize(1);
        assertThat(withdrawal(ChainLedgerTotals.HELD, 0)).hasSize(1);
        assertThat(withdrawal(ChainLedgerTotals.REFUNDED, 0)).hasSize(1);
    }

    @Test
    void shouldExcuseARefusedWithdrawalOnlyIfItIsUnpaidAndHeldOrRefunded() throws IOException {
        claims.add(new Withdrawal(COIN, AMOUNT, "0xAB", true));

        assertThat(withdrawal(ChainLedgerTotals.HELD, 0)).isEmpty();
        assertThat(withdrawal(ChainLedgerTotals.REFUNDED, 0)).isEmpty();
        assertThat(withdrawal(ChainLedgerTotals.COMPLETED, AMOUNT)).isEmpty();
        assertThat(withdrawal("open", 0)).hasSize(1);
        assertThat(withdrawal(ChainLedgerTotals.HELD, AMOUNT)).hasSize(1);
        assertThat(withdrawal(ChainLedgerTotals.REFUNDED, AMOUNT)).hasSize(1);
    }

    @Test
    void shouldRequireExactlyTheHonestDepositsToBeCredited() throws IOException {
        claims.addDeposit(1, COIN, 3);
        claims.addDeposit(1, COIN, 4);

        assertThat(credits(Map.of("1 COIN", 7L))).isEmpty();
        assertThat(credits(Map.of())).containsExactly("account 1 COIN has deposited 7 and is credited 0");
        assertThat(credits(Map.of("1 COIN", 8L, "2 COIN", 1L)))
                .containsExactly(
                        "account 1 COIN has deposited 7 and is credited 8",
                        "account 2 COIN has deposited 0 and is credited 1");
    }

    @Test
    void shouldExcuseAPauseButNoHeldItemAfterAFreeze() throws IOException {
        final ChainLedgerTotals books =
                new ChainLedgerTotals(Map.of(), Map.of(), List.of("a block"), List.of("a pause"));

        assertThat(LivenessJudge.violations(claims, books, withdrawal -> 0)).containsExactly("a block", "a pause");
        claims.justifyPause();
        assertThat(LivenessJudge.violations(claims, books, withdrawal -> 0)).containsExactly("a block");
    }

    private List<String> withdrawal(final String status, final long paid) throws IOException {
        final ChainLedgerTotals books = new ChainLedgerTotals(Map.of(), Map.of("0xab", status), List.of(), List.of());
        return LivenessJudge.violations(claims, books, withdrawal -> paid);
    }

    private List<String> credits(final Map<String, Long> credits) throws IOException {
        return LivenessJudge.violations(
                claims, new ChainLedgerTotals(credits, Map.of(), List.of(), List.of()), withdrawal -> 0);
    }
}
