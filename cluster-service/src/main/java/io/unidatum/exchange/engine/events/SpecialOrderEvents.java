package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.OrderReducedEncoder;
import io.unidatum.exchange.sbe.event.OrderRefilledEncoder;
import io.unidatum.exchange.sbe.event.OrderTermsEncoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredEncoder;

/** Writes the events of advanced orders, such as stops and icebergs. Each is written after the state change. */
public final class SpecialOrderEvents {
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderTermsEncoder terms = new OrderTermsEncoder();
    private final OrderTriggeredEncoder triggered = new OrderTriggeredEncoder();
    private final OrderRefilledEncoder refilled = new OrderRefilledEncoder();
    private final OrderReducedEncoder reduced = new OrderReducedEncoder();

    public SpecialOrderEvents(final JournalFramer framer, final OriginWriter origin) {
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes OrderTerms if the order has attributes that OrderAccepted does not carry. */
    public void terms(final EngineOrder order) {
        final long linkedOrderId = order.linked == null ? 0 : order.linked.id;
        if ((order.stopTicks | order.display() | order.expireTime | order.quoteAmount | linkedOrderId) == 0
                && order.list == null) {
            return;
        }
        final Instrument instrument = order.instrument;
        final int at = order.list == null
                ? next(OrderTermsEncoder.listIdEncodingOffset())
                : framer.next(OrderTermsEncoder.BLOCK_LENGTH, JournalFramer.VERSION_4);
        terms.wrapAndApplyHeader(framer.buffer(), at, header)
                .orderId(order.id)
                .account(order.account.id)
                .accountSequence(order.account.nextSequence())
                .stopPrice(instrument.price(order.stopTicks))
                .displayQuantity(instrument.quantity(order.display()))
                .expireTime(order.expireTime)
                .quoteAmount(order.quoteAmount)
                .trailingOffset(order.trailingOffset)
                .linkedOrderId(linkedOrderId)
                .trailingRate(order.trailingRate);
        if (order.list != null) {
            terms.listId(order.list.listId).listType(order.list.type).listSize((short) order.list.size);
            order.list.clientListId.write(
                    framer.buffer(), terms.offset() + OrderTermsEncoder.clientListIdEncodingOffset());
        }
    }

    public void triggered(final EngineOrder order) {
        final Account account = order.account;
        final Asset asset = order.heldAsset();
        triggered
                .wrapAndApplyHeader(framer.buffer(), next(OrderTriggeredEncoder.BLOCK_LENGTH), header)
                .orderId(order.id)
                .account(account.id)
                .accountSequence(account.nextSequence())
                .stopPrice(order.instrument.price(order.stopTicks))
                .price(order.protocolPrice())
                .available(account.available(asset))
                .held(account.held(asset))
                .instrumentId(order.instrument.id)
                .side(order.protocolSide());
    }

    public void refilled(final EngineOrder order) {
        refilled.wrapAndApplyHeader(framer.buffer(), next(OrderRefilledEncoder.BLOCK_LENGTH), header)
                .orderId(order.id)
                .instrumentSequence(order.instrument.nextSequence())
                .price(order.protocolPrice())
                .quantity(order.instrument.quantity(order.visible()))
                .instrumentId(order.instrument.id)
                .side(order.protocolSide());
    }

    /** Writes the reduction of an order that stays open, after its hold has been updated. */
    public void reduced(final EngineOrder order, final CancelReason reason, final long lots, final long displayedLots) {
        final Account account = order.account;
        final Instrument instrument = order.instrument;
        final Asset asset = order.heldAsset();
        reduced.wrapAndApplyHeader(framer.buffer(), next(OrderReducedEncoder.BLOCK_LENGTH), header)
                .orderId(order.id)
                .account(account.id)
                .accountSequence(account.nextSequence())
                .instrumentSequence(order.isResting() ? instrument.nextSequence() : 0)
                .price(order.protocolPrice())
                .quantity(instrument.quantity(lots))
                .displayedQuantity(instrument.quantity(displayedLots))
                .leaves(order.leavesQuantity())
                .available(account.available(asset))
                .held(account.held(asset))
                .instrumentId(instrument.id)
                .side(order.protocolSide())
                .reason(reason);
        origin.write(reduced.origin());
    }

    private int next(final int blockLength) {
        return framer.next(blockLength, JournalFramer.VERSION_1);
    }
}
