package io.unidatum.exchange.drills.load;

import java.util.List;
import java.util.Map;

/**
 * What a market maker knew and did during a drill.
 *
 * @param startSequence the sequence of its first snapshot.
 * @param views its orders and position at points of its event stream, in ascending order.
 * @param fills the fills that it was told of.
 * @param gaps the ranges in which it was told that fills may be missing.
 * @param rounds its rounds of quoting, in order.
 * @param problems what it has noticed itself.
 */
public record MakerRecord(
        long account,
        long startSequence,
        List<View> views,
        List<Fill> fills,
        List<Gap> gaps,
        List<Round> rounds,
        List<String> problems) {
    /** An open order. */
    public record Quote(long price, long leaves) {}

    /** The open orders by id, and the net quantity bought since the start, after the event with this sequence. */
    public record View(long sequence, Map<Long, Quote> orders, long position) {}

    /** A fill, whose quantity is negative for a sale. */
    public record Fill(long sequence, long orderId, long quantity) {}

    /** The sequences after one, up to and including another. */
    public record Gap(long after, long through) {
        public boolean contains(final long sequence) {
            return sequence > after && sequence <= through;
        }
    }

    /**
     * A time of quoting that ended with the withdrawal of all quotes.
     *
     * @param tagPrice the price of a bid that every mass quote of this round has, and none of the rounds near it.
     * @param connectionId the logical connection of its quotes.
     * @param endSequence a sequence after the withdrawal was confirmed, and before the next round's first quote.
     */
    public record Round(long tagPrice, long connectionId, Ending ending, long endSequence) {}

    /** The ways to withdraw quotes. */
    public enum Ending {
        MASS_CANCEL,
        EMPTY_QUOTE,
        LOGOUT,
        DISCONNECT
    }
}
