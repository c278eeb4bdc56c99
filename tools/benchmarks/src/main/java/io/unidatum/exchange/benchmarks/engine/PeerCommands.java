package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;

/**
 * The commands of a cycle, decoded in advance for an engine that takes numbers. Each array has an element per command.
 */
final class PeerCommands {
    enum Kind {
        GTC,
        IOC,
        CANCEL,
        REDUCE,
        REPLACE
    }

    final Kind[] kinds;
    final int[] accounts;

    /** The order's number within the cycle, from 1; 0 for an order that does not exist. */
    final int[] orders;

    final boolean[] isBuy;
    final int[] ticks;

    /** The order's quantity, including what is filled. */
    final int[] lots;

    private final OrderCycle cycle;

    PeerCommands(final OrderCycle cycle) {
        this.cycle = cycle;
        kinds = new Kind[cycle.to];
        accounts = new int[cycle.to];
        orders = new int[cycle.to];
        isBuy = new boolean[cycle.to];
        ticks = new int[cycle.to];
        lots = new int[cycle.to];
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final NewOrderDecoder order = new NewOrderDecoder();
        final CancelOrderDecoder cancel = new CancelOrderDecoder();
        final AmendOrderDecoder amend = new AmendOrderDecoder();
        for (int i = 0; i < cycle.to; i++) {
            switch (header.wrap(cycle.buffer(), cycle.offset(i)).templateId()) {
                case NewOrderDecoder.TEMPLATE_ID ->
                    read(i, order.wrapAndApplyHeader(cycle.buffer(), cycle.offset(i), header));
                case CancelOrderDecoder.TEMPLATE_ID ->
                    read(i, cancel.wrapAndApplyHeader(cycle.buffer(), cycle.offset(i), header));
                default -> read(i, amend.wrapAndApplyHeader(cycle.buffer(), cycle.offset(i), header));
            }
        }
    }

    private void read(final int index, final NewOrderDecoder order) {
        kinds[index] = order.timeInForce() == TimeInForce.IOC ? Kind.IOC : Kind.GTC;
        accounts[index] = (int) order.header().account();
        orders[index] = number(0, order.offset() + NewOrderDecoder.clientOrderIdEncodingOffset());
        isBuy[index] = order.side() == Side.BUY;
        ticks[index] = (int) (order.price() / Opening.TICK);
        lots[index] = (int) (order.quantity() / Opening.LOT);
    }

    private void read(final int index, final CancelOrderDecoder cancel) {
        kinds[index] = Kind.CANCEL;
        accounts[index] = (int) cancel.header().account();
        orders[index] = number(cancel.orderId(), cancel.offset() + CancelOrderDecoder.clientOrderIdEncodingOffset());
    }

    private void read(final int index, final AmendOrderDecoder amend) {
        kinds[index] = amend.newPrice() == 0 ? Kind.REDUCE : Kind.REPLACE;
        accounts[index] = (int) amend.header().account();
        orders[index] = number(amend.orderId(), amend.offset() + AmendOrderDecoder.clientOrderIdEncodingOffset());
        ticks[index] = (int) (amend.newPrice() / Opening.TICK);
        lots[index] = (int) (amend.newQuantity() / Opening.LOT);
    }

    private int number(final long orderId, final int clientIdOffset) {
        final long number = orderId == 0
                ? CommandEncoders.clientNumber(cycle.buffer(), clientIdOffset)
                : orderId - cycle.lastOrderId;
        return number > cycle.size() ? 0 : (int) number;
    }
}
