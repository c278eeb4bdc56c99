package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayDeque;

/**
 * Tracks the journal sequence after which a market's retained trades are complete. Trades carry no global sequence, so
 * it is taken from heartbeats. Each mark refers to the last trade before the previous heartbeat, because one publisher
 * may be that far ahead of another. Not thread safe.
 */
final class TradeMarks {
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private long lastTrade;
    private long lastTradeBefore;
    private long removedTrade;

    /** Every trade after {@code journalSequence} has an instrument sequence above {@code afterTrade}. */
    private record Mark(long journalSequence, long afterTrade) {}

    void onTrade(final long sequence) {
        lastTrade = sequence;
    }

    void onRemoved(final long sequence) {
        removedTrade = sequence;
        while (!marks.isEmpty() && marks.getFirst().afterTrade() < removedTrade) {
            marks.removeFirst();
        }
    }

    void onHeartbeat(final long journalSequence) {
        final long afterTrade = Math.max(lastTradeBefore, removedTrade);
        if (marks.isEmpty() || marks.getLast().afterTrade() < afterTrade) {
            marks.addLast(new Mark(journalSequence, afterTrade));
        }
        lastTradeBefore = lastTrade;
    }

    /** Resets the marks after a feed interruption has discarded the retained trades. */
    void clear() {
        marks.clear();
        removedTrade = lastTrade;
    }

    /** The journal event after which no trade is missing; {@link RecentTrades#UNKNOWN} until the next heartbeat. */
    long completeFrom() {
        return marks.isEmpty() ? RecentTrades.UNKNOWN : marks.getFirst().journalSequence();
    }
}
