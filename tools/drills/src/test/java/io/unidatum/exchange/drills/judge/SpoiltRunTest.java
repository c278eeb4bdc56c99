package io.unidatum.exchange.drills.judge;

import static io.unidatum.exchange.drills.judge.Violation.Kind.DOUBLED;
import static io.unidatum.exchange.drills.judge.Violation.Kind.FUTURE_READ;
import static io.unidatum.exchange.drills.judge.Violation.Kind.LOST;
import static io.unidatum.exchange.drills.judge.Violation.Kind.NOT_CONSERVED;
import static io.unidatum.exchange.drills.judge.Violation.Kind.OUT_OF_ORDER;
import static io.unidatum.exchange.drills.judge.Violation.Kind.REFUSED_TOOK_EFFECT;
import static io.unidatum.exchange.drills.judge.Violation.Kind.RESURRECTED;
import static io.unidatum.exchange.drills.judge.Violation.Kind.STALE_READ;
import static io.unidatum.exchange.drills.judge.Violation.Kind.WRONG_ANSWER;
import static io.unidatum.exchange.drills.judge.Violation.Kind.WRONG_READ;
import static io.unidatum.exchange.drills.judge.Violation.Kind.WRONG_REFUSAL;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that each kind of violation is detected and classified correctly. */
class SpoiltRunTest {
    private final HandmadeRun run = new HandmadeRun();

    /**
     * Account 1001 places order 1 to buy 5, and account 1002 sells 2 against it with order 2. Account 1001 then reads
     * its state and cancels the remainder.
     */
    @BeforeEach
    void makeACorrectRun() {
        run.place(10, 20, 1001, "buy", 5, 0);
        run.place(30, 40, 1002, "sell", 2, 1);
        run.readOrder(50, 60, 1001, 1);
        run.readOpenOrders(50, 61, 1001);
        run.readBalance(50, 62, 1001);
        run.cancel(70, 80, 1001, 1);
        run.readOpenOrders(90, 100, 1001);
    }

    @Test
    void shouldFindNothingWrongWithTheCorrectRun() {
        assertThat(run.kinds()).isEmpty();
        assertThat(run.isLinearizable()).isTrue();
    }

    @Test
    void shouldFindALostOrder() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.journal().remove(run.journal().size() - 1);
        assertThat(run.kinds()).contains(LOST);
    }

    @Test
    void shouldFindALostOrderByTheSearchAlone() {
        // The order is acknowledged, but a later read from the same gateway does not show it.
        run.place(110, 120, 1001, "buy", 3, 0);
        run.copyAnswer(7, 130, 140);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindALostCancel() {
        run.journal().remove(run.journal().size() - 1);
        assertThat(run.kinds()).contains(LOST);
    }

    @Test
    void shouldFindATradeThatTheJournalDoesNotHave() {
        run.spoilTradeId(2, 99);
        assertThat(run.kinds()).containsExactly(LOST);
    }

    @Test
    void shouldFindADuplicatedTrade() {
        run.repeatTrade();
        assertThat(run.kinds()).contains(DOUBLED);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindARequestThatWasExecutedTwice() {
        run.placeAgain(1);
        assertThat(run.kinds()).contains(DOUBLED);
    }

    @Test
    void shouldFindAnAmendmentThatWasAppliedTwice() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.amend(130, 140, 1001, 3, 4);
        assertThat(run.kinds()).isEmpty();
        run.repeatLastCommand();
        assertThat(run.kinds()).containsExactly(DOUBLED);
    }

    @Test
    void shouldFindARefusedOrderThatTookEffect() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.refuse(8, "503 NO_LEADER");
        assertThat(run.kinds()).containsExactly(REFUSED_TOOK_EFFECT);
    }

    @Test
    void shouldAcceptEitherFateOfARequestInDoubt() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.forget(8);
        assertThat(run.kinds()).isEmpty();
        assertThat(run.isLinearizable()).isTrue();
        run.journal().remove(run.journal().size() - 1);
        assertThat(run.kinds()).isEmpty();
        assertThat(run.isLinearizable()).isTrue();
    }

    @Test
    void shouldFindACancelledOrderThatTradesLater() {
        run.place(110, 120, 1002, "sell", 1, 1);
        assertThat(run.kinds()).contains(RESURRECTED);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAStaleRead() {
        run.copyAnswer(4, 110, 120);
        assertThat(run.kinds()).containsExactly(STALE_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAStaleReadOfOneOrder() {
        run.copyAnswer(3, 110, 120);
        assertThat(run.kinds()).containsExactly(STALE_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldAllowAnotherGatewayToLagBehind() {
        run.copyAnswer(4, 110, 120);
        run.byGateway(8, "gateway-1", 0);
        assertThat(run.kinds()).isEmpty();
        assertThat(run.isLinearizable()).isTrue();
    }

    @Test
    void shouldHoldAnotherGatewayToTheSequenceThatWasAskedFor() {
        run.copyAnswer(4, 110, 120);
        run.byGateway(8, "gateway-1", run.lastSequence());
        assertThat(run.kinds()).containsExactly(STALE_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindReadsInTheWrongOrderOnAnotherGateway() {
        run.readOrder(101, 105, 1001, 1);
        run.copyAnswer(8, 110, 120);
        run.copyAnswer(3, 130, 140);
        run.byGateway(9, "gateway-1", 0);
        run.byGateway(10, "gateway-1", 0);
        assertThat(run.kinds()).containsExactly(STALE_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAReadOfALaterRequest() {
        run.copyAnswer(7, 63, 65);
        assertThat(run.kinds()).contains(FUTURE_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAReadOfAStateThatNeverWas() {
        run.spoilRemaining(4, 4);
        assertThat(run.kinds()).containsExactly(WRONG_READ);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAWrongBalance() {
        run.spoilBalance(5);
        assertThat(run.kinds()).containsExactly(WRONG_READ);
    }

    @Test
    void shouldFindAWrongAnswer() {
        run.spoilRemaining(6, 1);
        assertThat(run.kinds()).containsExactly(WRONG_ANSWER);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldFindAnUnjustifiedRefusal() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.refusedCancel(130, 140, 1001, 3);
        run.place(170, 180, 1002, "sell", 1, 3);
        assertThat(run.kinds()).containsExactly(WRONG_REFUSAL);
        assertThat(run.isLinearizable()).isFalse();
    }

    @Test
    void shouldAcceptARefusalWhoseCauseAroseDuringTheRequest() {
        run.refusedCancel(65, 82, 1001, 1);
        assertThat(run.kinds()).isEmpty();
        assertThat(run.isLinearizable()).isTrue();
    }

    @Test
    void shouldFindAJournalThatContradictsTime() {
        run.place(110, 120, 1001, "buy", 3, 0);
        run.place(130, 140, 1001, "buy", 4, 0);
        run.swapTimes(8, 9);
        assertThat(run.kinds()).contains(OUT_OF_ORDER);
    }

    @Test
    void shouldFindMoneyThatCameFromNowhere() {
        run.creditInSilence(1001, 7);
        assertThat(run.kinds()).contains(NOT_CONSERVED);
    }
}
