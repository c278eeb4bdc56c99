package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.JournalInvariants.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.model.ModelEvent;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that a stop-loss is open for exactly the quantity that is still unsold, and never trades beyond its price.
 * This is worked out from the journal, independently of the model. {@link #isExcused} lists the only other ways for it
 * to end.
 */
final class StopLossInvariant {
    private static final Set<CancelReason> REQUESTED = Set.of(
            CancelReason.USER,
            CancelReason.MASS_CANCEL,
            CancelReason.OPERATOR,
            CancelReason.KILL_SWITCH,
            CancelReason.DEAD_MAN);

    private final Map<Long, Order> orders = new HashMap<>();
    private final List<Order> stops = new ArrayList<>();
    private final Consumer<String> coverage;

    private static final class Order {
        OrderAcceptedDecoder accepted;
        ListType listType;
        Order entry;
        Order takeProfit;
        long price;
        long filled;
        /**
         * The net change in quantity caused by the owner's amendments, self-trade prevention or the reduce-only flag.
         */
        long adjustment;

        boolean isFilled;
        boolean isTriggered;
        boolean wasCancelledInBook;
        CancelReason end = CancelReason.NULL_VAL;
    }

    /** Reports the situations in which it finds a stop-loss, so that a test can tell what a history has covered. */
    StopLossInvariant(final Consumer<String> coverage) {
        this.coverage = coverage;
    }

    void check(final List<ModelEvent> events, final byte[] response, final ExchangeStateMachine machine) {
        final Set<Long> requestedAmendments = amendmentSequences(response);
        long sequence = machine.lastSequence() - events.size();
        for (final ModelEvent event : events) {
            onEvent(event, requestedAmendments.contains(++sequence));
        }

        final ExchangeState state = machine.state();
        if (state.hasLastingStops()) {
            stops.forEach(stop -> checkCover(stop, state.openOrders.get(stop.accepted.orderId())));
        }
        stops.removeIf(stop -> state.openOrders.get(stop.accepted.orderId()) == null);
    }

    private void checkCover(final Order stop, final EngineOrder open) {
        if (open == null && stop.entry != null) {
            assertThat(stop.entry.isFilled || stop.entry.end != CancelReason.NULL_VAL)
                    .as("the entry of closed stop-loss %s has ended", stop.accepted.orderId())
                    .isTrue();
        }
        if (isExcused(stop)) {
            return;
        }
        final long covered = open == null || open.has(OrderFlag.PENDING) ? 0 : open.leavesQuantity();
        assertThat(covered)
                .as("the quantity covered by stop-loss %s (%s)", stop.accepted.orderId(), stop.end)
                .isEqualTo(unsold(stop));
        if (covered != 0) {
            coverage.accept("stop-loss " + (open.has(OrderFlag.INTERRUPTED) ? "INTERRUPTED" : open.place()));
            if (stop.takeProfit != null && stop.takeProfit.filled != 0) {
                coverage.accept("stop-loss after a partial take profit");
            }
        }
    }

    private static long unsold(final Order stop) {
        final long sold = stop.filled + (stop.takeProfit == null ? 0 : stop.takeProfit.filled);
        if (stop.listType == ListType.BRACKET) {
            return stop.entry.filled + stop.adjustment - sold;
        }
        return stop.entry == null || stop.entry.isFilled ? initialQuantity(stop) + stop.adjustment - sold : 0;
    }

    /**
     * Returns the quantity that a stop-loss must initially cover. If it sells what its entry order bought, this is
     * capped at the entry's filled quantity, because the exchange may have reduced the entry.
     */
    private static long initialQuantity(final Order stop) {
        final long quantity = stop.accepted.quantity();
        final boolean isPaidByEntry = stop.entry != null
                && stop.entry.accepted.side() == Side.BUY
                && stop.accepted.side() == Side.SELL
                && quantity <= stop.entry.accepted.quantity();
        return isPaidByEntry ? Math.min(quantity, stop.entry.filled) : quantity;
    }

    private static boolean isExcused(final Order stop) {
        final OrderAcceptedDecoder terms = stop.accepted;
        return switch (stop.end) {
            case EXPIRED -> terms.timeInForce() != TimeInForce.GTC;
            case IOC_REMAINDER -> terms.timeInForce() == TimeInForce.IOC;
            case FILL_OR_KILL -> terms.timeInForce() == TimeInForce.FOK;
            case POST_ONLY -> terms.flags().postOnly();
            case REDUCE_ONLY -> terms.flags().reduceOnly();
            case DISCONNECT -> !terms.flags().keepOnDisconnect();
            // Once the stop rests in the book, the incoming order's self-trade prevention mode applies instead of its
            // own.
            case SELF_TRADE ->
                stop.wasCancelledInBook || terms.selfTradePrevention() != SelfTradePrevention.CANCEL_OLDEST;
            case OCO -> isEndedBy(stop.takeProfit, stop);
            default -> REQUESTED.contains(stop.end);
        };
    }

    private static boolean isEndedBy(final Order takeProfit, final Order stop) {
        if (takeProfit.end == CancelReason.DISCONNECT) {
            return !stop.accepted.flags().keepOnDisconnect();
        }
        return !stop.accepted.flags().persistent()
                && (takeProfit.filled != 0
                        || REQUESTED.contains(takeProfit.end)
                        || takeProfit.isTriggered && stop.listType == ListType.OTO);
    }

    private void onEvent(final ModelEvent event, final boolean isRequestedAmendment) {
        switch (event.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                final Order order = new Order();
                order.accepted = read(event, new OrderAcceptedDecoder());
                order.price = order.accepted.price();
                orders.put(order.accepted.orderId(), order);
            }
            case OrderTermsDecoder.TEMPLATE_ID -> onTerms(read(event, new OrderTermsDecoder()));
            case OrderTriggeredDecoder.TEMPLATE_ID -> {
                final OrderTriggeredDecoder triggered = read(event, new OrderTriggeredDecoder());
                final Order order = orders.get(triggered.orderId());
                assertThat(order.isTriggered)
                        .as("order %s was triggered before", triggered.orderId())
                        .isFalse();
                order.isTriggered = true;
                order.price = triggered.price();
            }
            case OrderAmendedDecoder.TEMPLATE_ID -> {
                final OrderAmendedDecoder amended = read(event, new OrderAmendedDecoder());
                final Order order = orders.get(amended.orderId());
                if (isRequestedAmendment && stops.contains(order)) {
                    order.price = amended.newPrice();
                    order.adjustment += amended.newLeaves() - amended.oldLeaves();
                    coverage.accept("stop-loss amended");
                }
            }
            case OrderReducedDecoder.TEMPLATE_ID -> {
                final OrderReducedDecoder reduced = read(event, new OrderReducedDecoder());
                orders.get(reduced.orderId()).adjustment -= reduced.quantity();
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                final OrderCancelledDecoder cancelled = read(event, new OrderCancelledDecoder());
                final Order order = orders.get(cancelled.orderId());
                order.end = cancelled.reason();
                order.wasCancelledInBook = cancelled.instrumentSequence() != 0;
            }
            case TradeDecoder.TEMPLATE_ID -> {
                final TradeDecoder trade = read(event, new TradeDecoder());
                onFill(orders.get(trade.makerOrderId()), trade, trade.makerLeaves());
                onFill(orders.get(trade.takerOrderId()), trade, trade.takerLeaves());
            }
            default -> {}
        }
    }

    private void onTerms(final OrderTermsDecoder terms) {
        final Order order = orders.get(terms.orderId());
        final boolean isExit = order.accepted.flags().pending();
        if (OrderTypes.stopsLoss(order.accepted.orderType())
                && (isExit || order.accepted.flags().persistent())) {
            order.listType = terms.listType();
            order.entry = isExit ? orders.get(terms.listId()) : null;
            order.takeProfit = orders.get(terms.linkedOrderId());
            stops.add(order);
        }
    }

    private void onFill(final Order order, final TradeDecoder trade, final long leaves) {
        order.filled += trade.quantity();
        order.isFilled = leaves == 0;
        if (stops.contains(order)) {
            final long margin =
                    order.accepted.side() == Side.BUY ? order.price - trade.price() : trade.price() - order.price;
            assertThat(margin)
                    .as("the distance of trade %s from its stop-loss's worst price", trade.tradeId())
                    .isNotNegative();
            coverage.accept(trade.kind() == TradeKind.AUCTION ? "stop-loss filled in an auction" : "stop-loss filled");
        }
    }

    /** Returns the sequences of requested amendments, each the first event of an AmendOrder. Others are automatic. */
    private static Set<Long> amendmentSequences(final byte[] response) {
        final Set<Long> sequences = new HashSet<>();
        final int length = MessageHeaderDecoder.ENCODED_LENGTH + CommandOutcomeDecoder.BLOCK_LENGTH;
        for (int at = 0; at + length <= response.length; at += length) {
            final CommandOutcomeDecoder outcome =
                    read(Arrays.copyOfRange(response, at, at + length), new CommandOutcomeDecoder());
            if (outcome.commandTemplateId() == AmendOrderDecoder.TEMPLATE_ID) {
                sequences.add(outcome.firstSequence());
            }
        }
        return sequences;
    }
}
