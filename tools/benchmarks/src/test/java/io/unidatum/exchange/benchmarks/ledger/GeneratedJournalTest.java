package io.unidatum.exchange.benchmarks.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GeneratedJournalTest {
    private static final int RATE = 2_500;

    @Test
    void shouldTradeEverySecondOrderAtTheGivenRate() {
        final Tick twoSeconds = generate(LedgerPart.TRADING, 11);

        assertThat(twoSeconds.orders()).isEqualTo(2 * RATE);
        assertThat(twoSeconds.trades()).isEqualTo(RATE);
    }

    @Test
    void shouldCancelNearlyAllQuotes() {
        final Tick twoSeconds = generate(LedgerPart.MAKERS, 11);

        // The quotes of the last 100 ms are still open, and one order in 40 is a customer's.
        final double cancels = twoSeconds.commands() - twoSeconds.orders();
        assertThat(cancels / twoSeconds.orders()).isBetween(0.91, 0.94);
        assertThat((double) twoSeconds.trades() / twoSeconds.orders()).isBetween(0.03, 0.06);
    }

    @Test
    void shouldGiveEarlierEncodingsTheSameFlow() {
        final Tick grouped = generate(LedgerPart.UUIDS, 11);
        final Tick batched = generate(LedgerPart.UUIDS, 10);

        assertThat(batched.commands()).isEqualTo(grouped.commands());
        assertThat(batched.trades()).isEqualTo(grouped.trades());
        assertThat(batched.frames()).isGreaterThan(grouped.frames());
    }

    private static Tick generate(final LedgerPart part, final int encoding) {
        final Traffic traffic = Traffic.of(new Settings(Map.of("ENCODING", Integer.toString(encoding))), 100);
        final GeneratedJournal journal = new GeneratedJournal(part.flow(1), RATE, traffic, 1);
        journal.prepareTicks(2 * GeneratedJournal.TICKS_PER_SECOND);
        journal.showAll();
        return journal.shown();
    }
}
