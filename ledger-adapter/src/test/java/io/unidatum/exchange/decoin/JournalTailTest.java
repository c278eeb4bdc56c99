package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.JournalTail.Booking;
import io.unidatum.exchange.decoin.JournalTail.Run;
import io.unidatum.exchange.decoin.JournalTail.Trade;
import io.unidatum.exchange.ledger.events.DecTrade;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tail must give a window all changes since the previous one, or none. */
class JournalTailTest {
    private final JournalTail tail = new JournalTail();

    @BeforeEach
    void start() {
        tail.onStart(10);
    }

    @Test
    void shouldGiveOnlyCompleteCommands() {
        final Trade first = trade(11);
        tail.onComplete(12);
        final Trade second = trade(13);
        assertThat(tail.take(10, 10)).contains(new Run(12, List.of(first)));
        assertThat(tail.hasTradeAfter(12)).isFalse();

        tail.onComplete(13);
        assertThat(tail.hasTradeAfter(12)).isTrue();
        assertThat(tail.take(12, 10)).contains(new Run(13, List.of(second)));
    }

    @Test
    void shouldStopBeforeABookingUntilTheLedgerHasIt() {
        final Trade before = trade(11);
        tail.onBooking(14, 1_001, 5);
        final Trade after = trade(15);
        tail.onComplete(15);

        assertThat(tail.take(10, 10)).contains(new Run(13, List.of(before)));
        assertThat(tail.hasTradeAfter(13)).isFalse();
        assertThat(tail.take(13, 13)).contains(new Run(13, List.of()));
        assertThat(tail.take(13, 14)).contains(new Run(15, List.of(new Booking(14, 1_001, 5), after)));
    }

    @Test
    void shouldNotRepeatEventsThatTheFollowerReadsAgain() {
        trade(11);
        tail.onComplete(12);
        assertThat(tail.take(10, 10)).isPresent();

        tail.onStart(10);
        assertThat(tail.take(12, 10)).isEmpty();
        trade(11);
        final Trade next = trade(13);
        tail.onComplete(13);
        assertThat(tail.take(12, 10)).contains(new Run(13, List.of(next)));
    }

    @Test
    void shouldGiveNothingUnlessItReachesFromTheLastWindowToTheLedger() {
        trade(11);
        tail.onComplete(11);
        assertThat(tail.take(9, 10)).isEmpty();
        assertThat(tail.take(10, 12)).isEmpty();
        assertThat(tail.take(10, 11)).isPresent();
        assertThat(tail.take(10, 11)).as("a new session after one that took it").isEmpty();
    }

    @Test
    void shouldDropTheOldestChangesWhileNoWindowTakesThem() {
        final long last = 11 + JournalTail.CAPACITY;
        for (long sequence = 11; sequence <= last; sequence++) {
            trade(sequence);
        }
        tail.onComplete(last);

        assertThat(tail.hasTradeAfter(10)).isFalse();
        assertThat(tail.take(10, 10)).isEmpty();
        assertThat(tail.take(11, 11).orElseThrow().changes()).hasSize(JournalTail.CAPACITY);
    }

    @Test
    void shouldWakeSettlementOnlyForEventsThatMoveDec() {
        tail.onComplete(20);
        tail.onCommitted(20);
        assertThat(tail.wakeup().takeSignal()).as("other events").isFalse();

        trade(21);
        tail.onComplete(21);
        assertThat(tail.wakeup().takeSignal()).as("a trade").isTrue();
        tail.take(10, 20);
        tail.onCommitted(21);
        assertThat(tail.wakeup().takeSignal())
                .as("the commit of a settled trade")
                .isFalse();

        tail.onBooking(23, 1_001, 5);
        tail.onComplete(23);
        tail.onCommitted(22);
        assertThat(tail.wakeup().takeSignal())
                .as("a booking that the ledger lacks")
                .isFalse();
        tail.onCommitted(23);
        assertThat(tail.wakeup().takeSignal()).as("its commit").isTrue();
    }

    @Test
    void shouldBeQuietOnlyWhereItHasSeenEveryEventAndNoChange() {
        tail.onBooking(15, 1_001, 5);
        tail.onComplete(20);

        assertThat(tail.isQuiet(9, 14)).isFalse();
        assertThat(tail.isQuiet(10, 14)).isTrue();
        assertThat(tail.isQuiet(10, 15)).isFalse();
        assertThat(tail.isQuiet(15, 20)).isTrue();
        assertThat(tail.isQuiet(15, 21)).isFalse();
    }

    private Trade trade(final long sequence) {
        final DecTrade trade = new DecTrade(sequence, 0, sequence, 1, 1, 1, 1, 1_001, 1_002, -1, 1);
        tail.onTrade(trade);
        return new Trade(trade);
    }
}
