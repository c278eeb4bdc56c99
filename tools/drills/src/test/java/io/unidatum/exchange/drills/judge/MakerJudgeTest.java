package io.unidatum.exchange.drills.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import io.unidatum.exchange.drills.load.MakerRecord;
import io.unidatum.exchange.drills.load.MakerRecord.Ending;
import io.unidatum.exchange.drills.load.MakerRecord.Fill;
import io.unidatum.exchange.drills.load.MakerRecord.Gap;
import io.unidatum.exchange.drills.load.MakerRecord.Quote;
import io.unidatum.exchange.drills.load.MakerRecord.Round;
import io.unidatum.exchange.drills.load.MakerRecord.View;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Spoils a correct run in one way at a time. In it, a bid for 5 is placed, 2 are filled, and the rest is cancelled. */
class MakerJudgeTest {
    private static final long MAKER = 1086;
    private static final long TAKER = 1001;
    private static final long CONNECTION = 7;
    private static final long TAG = 90;
    private static final long BID = 1;
    private static final long ASK = 2;

    private final List<JournaledCommand> journal = new ArrayList<>(List.of(
            command(new JournalEvent.Other(1, "", "Genesis")),
            command(accepted(2, BID, MAKER, TAG)),
            command(
                    new JournalEvent.Accepted(3, "", ASK, TAKER, "", 1, false, TAG, 2, 0, 0),
                    new JournalEvent.Traded(4, 1, 1, TAG, 2, half(BID, MAKER, 3), half(ASK, TAKER, 0))),
            command(cancelled(6, BID)),
            command(accepted(7, 3, MAKER, 1), cancelled(8, 3))));
    private final List<View> views = new ArrayList<>(List.of(
            new View(2, Map.of(BID, new Quote(TAG, 5)), 0),
            new View(4, Map.of(BID, new Quote(TAG, 3)), 2),
            new View(8, Map.of(), 2)));
    private final List<Fill> fills = new ArrayList<>(List.of(new Fill(4, BID, 2)));
    private final List<Gap> gaps = new ArrayList<>();
    private final List<Round> rounds = new ArrayList<>(List.of(new Round(TAG, CONNECTION, Ending.MASS_CANCEL, 8)));
    private final List<String> problems = new ArrayList<>();

    @Test
    void shouldPassACorrectRun() {
        assertThat(violations()).isEmpty();
    }

    @Test
    void shouldFindAnOrderThatTheMakerWronglyConsidersOpen() {
        views.set(2, new View(8, Map.of(BID, new Quote(TAG, 3)), 2));

        assertViolation("journal View[sequence=8, orders={}, position=2]");
    }

    @Test
    void shouldFindAWrongPosition() {
        views.set(2, new View(8, Map.of(), 4));

        assertViolation("position=4");
    }

    @Test
    void shouldFindALostFillUnlessItWasReportedAsMissing() {
        fills.clear();
        views.subList(1, 3).clear();
        gaps.add(new Gap(4, 8));
        assertViolation("neither delivered nor reported");

        gaps.add(new Gap(2, 4));
        views.add(new View(8, Map.of(), 0));
        assertThat(violations()).isEmpty();
    }

    @Test
    void shouldFindADuplicatedFill() {
        fills.add(fills.get(0));

        assertViolation("delivered twice");
    }

    @Test
    void shouldFindAnInventedFill() {
        fills.add(new Fill(6, BID, 1));

        assertViolation("is not in the journal");
    }

    @Test
    void shouldFindAQuoteThatOutlivesACancel() {
        journal.remove(3);
        views.remove(2);

        assertViolation("orders [1] were open after the MASS_CANCEL");
    }

    @Test
    void shouldFindAQuoteThatArrivesAfterACancel() {
        rounds.add(new Round(TAG - 1, CONNECTION, Ending.EMPTY_QUOTE, 11));
        journal.add(command(accepted(9, 4, MAKER, TAG)));
        journal.add(command(accepted(10, 5, MAKER, TAG - 1), cancelled(11, 4), cancelled(12, 5)));

        assertViolation("order 4 was placed at sequence 9");
    }

    @Test
    void shouldFindAQuoteThatOutlivesItsOwnConnectionOnly() {
        journal.add(3, command(new JournalEvent.ConnectionClosed(5, "", MAKER, CONNECTION - 1)));
        assertThat(violations()).isEmpty();

        journal.set(3, command(new JournalEvent.ConnectionClosed(5, "", MAKER, CONNECTION)));
        assertViolation("the end of their connection at sequence 5");
    }

    @Test
    void shouldFailAMakerThatProvedNothing() {
        views.clear();
        rounds.clear();
        problems.add("waited in vain");

        assertThat(violations())
                .containsExactly(
                        "it had no view to compare", "the journal has the ends of 0 of its 0 rounds", "waited in vain");
    }

    private void assertViolation(final String part) {
        assertThat(violations()).singleElement().asString().contains(part);
    }

    private List<String> violations() {
        final Verdict verdict = new Verdict();
        MakerJudge.judge(
                new MakerRecord(MAKER, 1, views, fills, gaps, rounds, problems), new Journal(journal, ""), verdict);
        return verdict.problems();
    }

    private static JournaledCommand command(final JournalEvent... events) {
        return JournaledCommand.of(List.of(events));
    }

    private static JournalEvent accepted(
            final long sequence, final long orderId, final long account, final long price) {
        return new JournalEvent.Accepted(sequence, "", orderId, account, "", 1, true, price, 5, 0, 0);
    }

    private static JournalEvent cancelled(final long sequence, final long orderId) {
        return new JournalEvent.Cancelled(sequence, "", orderId, MAKER, 0, false, 0, 0);
    }

    private static JournalEvent.Half half(final long orderId, final long account, final long leaves) {
        return new JournalEvent.Half(orderId, account, leaves, 0, 0, 0, 0, 0);
    }
}
