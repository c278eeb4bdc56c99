package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.TrailingRules;
import java.util.LinkedHashMap;
import java.util.Map;

/** The waiting trailing stops of one instrument and side, with their peaks. Peaks are prices, not ticks. */
final class TrailingSide {
    private final boolean isBuy;
    private final Map<OrderView, Long> peaks = new LinkedHashMap<>();

    /** A conservative bound on the peaks. A price that is no better than this moves no trigger. */
    private long worstPeak;

    TrailingSide(final boolean isBuy) {
        this.isBuy = isBuy;
        forgetWorstPeak();
    }

    void add(final OrderView order, final long peak) {
        peaks.put(order, peak);
        notePeak(peak);
    }

    void remove(final OrderView order) {
        peaks.remove(order);
    }

    /** Moves the triggers after an execution that traded in this range of prices. */
    void follow(final long lowest, final long highest, final long tickSize) {
        final long best = isBuy ? lowest : highest;
        if (!isBetter(best, worstPeak)) {
            return;
        }
        // An order that the execution has elected keeps its trigger. During a halt, its event comes much later.
        final long worst = isBuy ? highest : lowest;
        peaks.keySet().removeIf(order -> !isBetter(worst, order.specialTerms().stopPrice()));

        forgetWorstPeak();
        for (final Map.Entry<OrderView, Long> stop : peaks.entrySet()) {
            if (isBetter(best, stop.getValue())) {
                stop.setValue(best);
                moveTrigger(stop.getKey(), best, tickSize);
            }
            notePeak(stop.getValue());
        }
    }

    /** Rounds the peaks. The triggers are left alone, because amendments report those that have changed. */
    void onTickChange(final long oldTickSize, final long newTickSize) {
        peaks.replaceAll((order, peak) ->
                TrailingRules.peakAfterTickChange(peak / oldTickSize, oldTickSize, newTickSize) * oldTickSize);
        forgetWorstPeak();
        peaks.values().forEach(this::notePeak);
    }

    private void moveTrigger(final OrderView order, final long peak, final long tickSize) {
        final OrderSpec terms = order.specialTerms();
        final long ticks =
                TrailingRules.trigger(isBuy, peak / tickSize, tickSize, terms.trailingOffset(), terms.trailingRate());
        order.stopPrice(ticks * tickSize);
    }

    private void notePeak(final long peak) {
        if (isBetter(worstPeak, peak)) {
            worstPeak = peak;
        }
    }

    private void forgetWorstPeak() {
        worstPeak = isBuy ? 0 : Long.MAX_VALUE;
    }

    private boolean isBetter(final long price, final long than) {
        return isBuy ? price < than : price > than;
    }
}
