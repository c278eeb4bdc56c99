package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryEventListener;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A market maker's own view of its orders and position, made of private events alone. Thread safe. */
final class MakerView implements BinaryEventListener {
    private final Map<Long, MakerRecord.Quote> orders = new HashMap<>();
    private final List<MakerRecord.View> views = new ArrayList<>();
    private final List<MakerRecord.Fill> fills = new ArrayList<>();
    private final List<MakerRecord.Gap> gaps = new ArrayList<>();
    private long startSequence;
    private long newestEvent;
    private long position;
    private boolean isSuperseded;

    @Override
    public synchronized void onEventsStart(final StreamKind kind, final long sequence) {
        if (kind == StreamKind.SNAPSHOT) {
            orders.clear();
            startSequence = startSequence == 0 ? sequence : startSequence;
        }
    }

    @Override
    public synchronized void onFillsMissing(final long afterSequence, final long snapshotSequence) {
        gaps.add(new MakerRecord.Gap(afterSequence, snapshotSequence));
    }

    @Override
    public synchronized void onOrder(final OrderUpdateDecoder order) {
        newestEvent = Math.max(newestEvent, order.sequence());
        if (order.status() == OrderStatus.NEW || order.status() == OrderStatus.PARTIALLY_FILLED) {
            orders.put(order.orderId(), new MakerRecord.Quote(order.price(), order.leavesQuantity()));
        } else {
            orders.remove(order.orderId());
        }
    }

    @Override
    public synchronized void onFill(final FillDecoder fill) {
        newestEvent = Math.max(newestEvent, fill.sequence());
        final long quantity = fill.side() == Side.BUY ? fill.quantity() : -fill.quantity();
        fills.add(new MakerRecord.Fill(fill.sequence(), fill.orderId(), quantity));
        position += quantity;
    }

    @Override
    public synchronized void onEventsThrough(final long sequence) {
        // While a new gateway repeats events, the view is a mixture of older and newer ones.
        if (sequence >= newestEvent && sequence > sequence()) {
            views.add(new MakerRecord.View(sequence, Map.copyOf(orders), position));
        }
    }

    @Override
    public synchronized void onLoggedOut(final LogoutReason reason, final String text) {
        isSuperseded |= reason == LogoutReason.SUPERSEDED;
    }

    /** Prepares for a new client that resumes after a sequence, and so delivers the later fills again. */
    synchronized void resumeAfter(final long sequence) {
        while (!fills.isEmpty() && fills.get(fills.size() - 1).sequence() > sequence) {
            position -= fills.remove(fills.size() - 1).quantity();
        }
        views.removeIf(view -> view.sequence() > sequence);
        isSuperseded = false;
    }

    /** The sequence of the newest consistent view; 0 before the first snapshot. */
    synchronized long sequence() {
        return views.isEmpty() ? 0 : views.get(views.size() - 1).sequence();
    }

    /** Whether the newest consistent view includes an event, and has no open order. */
    synchronized boolean isEmptySince(final long event) {
        return sequence() >= Math.max(1, event)
                && views.get(views.size() - 1).orders().isEmpty();
    }

    synchronized boolean isSuperseded() {
        return isSuperseded;
    }

    synchronized MakerRecord record(
            final long account, final List<MakerRecord.Round> rounds, final List<String> problems) {
        return new MakerRecord(
                account,
                startSequence,
                List.copyOf(views),
                List.copyOf(fills),
                List.copyOf(gaps),
                List.copyOf(rounds),
                List.copyOf(problems));
    }
}
