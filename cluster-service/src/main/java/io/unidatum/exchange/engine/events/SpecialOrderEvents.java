package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.OrderReducedEncoder;
import io.unidatum.exchange.sbe.event.OrderRefilledEncoder;
import io.unidatum.exchange.sbe.event.OrderTermsEncoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredEncoder;

/** Writes the events of advanced orders, such as stops and icebergs. Each is written after the state change. */
public final class SpecialOrderEvents {
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final ClientOrderId clientListId = new ClientOrderId();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderTermsEncoder orderTerms = new OrderTermsEncoder();
    private final OrderTriggeredEncoder triggered = new OrderTriggeredEncoder();
    private final OrderRefilledEncoder refilled = new OrderRefilledEncoder();
    private final OrderReducedEncoder reduced = new OrderReducedEncoder();

    public SpecialOrderEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.accounts = state.accounts;
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes OrderTerms if the order has attributes that OrderAccepted does not carry. */
    public void terms(final int order) {
        final long linkedOrderId = terms.linked(order) == NO_ORDER ? 0 : orders.id(terms.linked(order));
        if ((terms.stopTicks(order)
                                | orders.display(order)
                                | terms.expireTime(order)
                                | terms.quoteAmount(order)
                                | linkedOrderId)
                        == 0
                && !lists.contains(order)) {
            return;
        }
        final Instrument instrument = orders.instrument(order);
        final int at = !lists.contains(order)
                ? next(OrderTermsEncoder.listIdEncodingOffset())
                : framer.next(OrderTermsEncoder.BLOCK_LENGTH, JournalFramer.VERSION_4);
        orderTerms
                .wrapAndApplyHeader(framer.buffer(), at, header)
                .orderId(orders.id(order))
                .account(accounts.id(orders.account(order)))
                .accountSequence(accounts.nextSequence(orders.account(order)))
                .stopPrice(instrument.price(terms.stopTicks(order)))
                .displayQuantity(instrument.quantity(orders.display(order)))
                .expireTime(terms.expireTime(order))
                .quoteAmount(terms.quoteAmount(order))
                .trailingOffset(terms.trailingOffset(order))
                .linkedOrderId(linkedOrderId)
                .trailingRate(terms.trailingRate(order));
        if (lists.contains(order)) {
            orderTerms.listId(lists.listId(order)).listType(lists.type(order)).listSize((short) lists.size(order));
            lists.clientListId(order, clientListId)
                    .write(framer.buffer(), orderTerms.offset() + OrderTermsEncoder.clientListIdEncodingOffset());
        }
    }

    public void triggered(final int order) {
        final int account = orders.account(order);
        final Asset asset = orders.heldAsset(order);
        triggered
                .wrapAndApplyHeader(framer.buffer(), next(OrderTriggeredEncoder.BLOCK_LENGTH), header)
                .orderId(orders.id(order))
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .stopPrice(orders.instrument(order).price(terms.stopTicks(order)))
                .price(orders.protocolPrice(order))
                .available(accounts.available(account, asset))
                .held(accounts.held(account, asset))
                .instrumentId(orders.instrument(order).id)
                .side(orders.protocolSide(order));
    }

    public void refilled(final int order) {
        refilled.wrapAndApplyHeader(framer.buffer(), next(OrderRefilledEncoder.BLOCK_LENGTH), header)
                .orderId(orders.id(order))
                .instrumentSequence(orders.instrument(order).nextSequence())
                .price(orders.protocolPrice(order))
                .quantity(orders.instrument(order).quantity(orders.visible(order)))
                .instrumentId(orders.instrument(order).id)
                .side(orders.protocolSide(order));
    }

    /** Writes the reduction of an order that stays open, after its hold has been updated. */
    public void reduced(final int order, final CancelReason reason, final long lots, final long displayedLots) {
        final int account = orders.account(order);
        final Instrument instrument = orders.instrument(order);
        final Asset asset = orders.heldAsset(order);
        reduced.wrapAndApplyHeader(framer.buffer(), next(OrderReducedEncoder.BLOCK_LENGTH), header)
                .orderId(orders.id(order))
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .instrumentSequence(orders.isResting(order) ? instrument.nextSequence() : 0)
                .price(orders.protocolPrice(order))
                .quantity(instrument.quantity(lots))
                .displayedQuantity(instrument.quantity(displayedLots))
                .leaves(orders.leavesQuantity(order))
                .available(accounts.available(account, asset))
                .held(accounts.held(account, asset))
                .instrumentId(instrument.id)
                .side(orders.protocolSide(order))
                .reason(reason);
        origin.write(reduced.origin());
    }

    private int next(final int blockLength) {
        return framer.next(blockLength, JournalFramer.VERSION_1);
    }
}
