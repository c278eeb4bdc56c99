package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.AccountUpdateDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.DeadManUpdateDecoder;
import io.unidatum.exchange.sbe.session.EventsStartDecoder;
import io.unidatum.exchange.sbe.session.EventsThroughDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.ProtectionUpdateDecoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.sbe.session.TransferUpdateDecoder;
import java.util.LinkedHashSet;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Passes an account's events to the listener, and keeps the position from which the next logon resumes. Confined to the
 * reader thread, except for {@link #position}.
 *
 * <p>The position never passes a fill that was neither delivered nor reported as missing. A snapshot is therefore held
 * back until it is whole: if the connection breaks within it, the listener's state and the position are unchanged.
 */
final class EventStream {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventsStartDecoder start = new EventsStartDecoder();
    private final EventsThroughDecoder through = new EventsThroughDecoder();
    private final OrderUpdateDecoder order = new OrderUpdateDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final BalanceUpdateDecoder balance = new BalanceUpdateDecoder();
    private final AccountUpdateDecoder account = new AccountUpdateDecoder();
    private final TransferUpdateDecoder transfer = new TransferUpdateDecoder();
    private final ProtectionUpdateDecoder protection = new ProtectionUpdateDecoder();
    private final DeadManUpdateDecoder deadMan = new DeadManUpdateDecoder();
    private final BinaryEventListener listener;

    /** The delivered fills that the position has yet to pass. Earlier ones may be missing between them. */
    private final Set<FillKey> recentFills = new LinkedHashSet<>();

    private volatile long position;

    /** The sequence of the latest delivered fill that the position has passed. */
    private long passedFillSequence;

    /** The position from which the gateway owes the fills; 0 if it knows of none. */
    private long owedAfter;

    /** The messages of an unfinished snapshot, each after its length; null outside a snapshot. */
    private ExpandableArrayBuffer snapshot;

    private int snapshotLength;

    /** A trade can have two fills of one account. */
    private record FillKey(long sequence, long orderId) {}

    EventStream(final BinaryEventListener listener, final long position) {
        this.listener = listener;
        this.position = position;
    }

    /** The sequence up to which all events were delivered; 0 before the first snapshot; -1 if events are disabled. */
    long position() {
        return position;
    }

    /** Begins a session whose logon has asked for the events after a sequence. */
    void onLoggedOn(final long eventsAfter) {
        owedAfter = eventsAfter;
        snapshot = null;
    }

    void onHeartbeat(final long eventsThrough) {
        if (eventsThrough > 0 && snapshot == null) {
            advanceTo(eventsThrough);
        }
    }

    /** Takes a message of the session schema. Those that are not events are ignored. */
    void onMessage(final DirectBuffer buffer, final int length) {
        final int templateId = header.wrap(buffer, 0).templateId();
        if (templateId == EventsStartDecoder.TEMPLATE_ID) {
            final boolean isSnapshot =
                    start.wrapAndApplyHeader(buffer, 0, header).kind() == StreamKind.SNAPSHOT;
            snapshot = isSnapshot ? new ExpandableArrayBuffer() : null;
            snapshotLength = 0;
        }
        if (snapshot == null) {
            deliver(buffer, 0);
            return;
        }
        snapshot.putInt(snapshotLength, length);
        snapshot.putBytes(snapshotLength + Integer.BYTES, buffer, 0, length);
        snapshotLength += Integer.BYTES + length;
        if (templateId == EventsThroughDecoder.TEMPLATE_ID) {
            final DirectBuffer whole = snapshot;
            snapshot = null;
            for (int offset = 0; offset < snapshotLength; offset += Integer.BYTES + whole.getInt(offset)) {
                deliver(whole, offset + Integer.BYTES);
            }
        }
    }

    private void deliver(final DirectBuffer buffer, final int offset) {
        switch (header.wrap(buffer, offset).templateId()) {
            case EventsStartDecoder.TEMPLATE_ID -> onStart(start.wrapAndApplyHeader(buffer, offset, header));
            case EventsThroughDecoder.TEMPLATE_ID -> {
                through.wrapAndApplyHeader(buffer, offset, header);
                advanceTo(through.sequence());
                owedAfter = position;
                listener.onEventsThrough(position);
            }
            case FillDecoder.TEMPLATE_ID -> onFill(fill.wrapAndApplyHeader(buffer, offset, header));
            case OrderUpdateDecoder.TEMPLATE_ID -> listener.onOrder(order.wrapAndApplyHeader(buffer, offset, header));
            case BalanceUpdateDecoder.TEMPLATE_ID ->
                listener.onBalance(balance.wrapAndApplyHeader(buffer, offset, header));
            case AccountUpdateDecoder.TEMPLATE_ID ->
                listener.onAccount(account.wrapAndApplyHeader(buffer, offset, header));
            case TransferUpdateDecoder.TEMPLATE_ID ->
                listener.onTransfer(transfer.wrapAndApplyHeader(buffer, offset, header));
            case ProtectionUpdateDecoder.TEMPLATE_ID ->
                listener.onProtection(protection.wrapAndApplyHeader(buffer, offset, header));
            case DeadManUpdateDecoder.TEMPLATE_ID ->
                listener.onDeadManTimer(deadMan.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // Ignore messages from later protocol versions.
            }
        }
    }

    private void onStart(final EventsStartDecoder event) {
        if (event.kind() == StreamKind.SNAPSHOT) {
            final long missingAfter = fillsMissingAfter(event);
            if (missingAfter > 0) {
                listener.onFillsMissing(missingAfter, event.sequence());
            }
            if (event.sequence() < owedAfter) {
                // The exchange was restored to an earlier point, so new fills may have sequences that were seen before.
                passedFillSequence = 0;
                recentFills.clear();
            }
        }
        listener.onEventsStart(event.kind(), event.sequence());
    }

    private long fillsMissingAfter(final EventsStartDecoder event) {
        if (owedAfter > 0) {
            return event.fillsMissingAfter();
        }
        // The gateway was not asked to replay fills before the snapshot.
        return event.sequence() == position ? 0 : position;
    }

    private void advanceTo(final long sequence) {
        position = sequence;
        if (recentFills.isEmpty()) {
            return;
        }
        for (final FillKey key : recentFills) {
            if (key.sequence() <= sequence) {
                passedFillSequence = Math.max(passedFillSequence, key.sequence());
            }
        }
        recentFills.removeIf(key -> key.sequence() <= sequence);
    }

    /** Drops repeated fills. A resume may bring older fills that the previous gateway could not read. */
    private void onFill(final FillDecoder event) {
        if (event.sequence() > passedFillSequence && recentFills.add(new FillKey(event.sequence(), event.orderId()))) {
            listener.onFill(event);
        }
    }
}
