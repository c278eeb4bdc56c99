package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.RandomStep.Kind;
import io.unidatum.exchange.engine.model.ModelExchange;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes order steps for the instruments of {@link EngineFixture}. */
final class StepOrders {
    /** Invalid, very large and boundary values. */
    static final List<Long> EDGES = List.of(
            0L,
            1L,
            -1L,
            100_000_000L,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            Long.MAX_VALUE / 100_000_000L * 100_000_000L,
            1L << 62,
            1_000_000L,
            99_999_999L);

    private static final int SPREAD = 21;
    private static final int EDGE_EVERY = 60;

    private final StepWriter writer;

    StepOrders(final StepWriter writer) {
        this.writer = writer;
    }

    byte[] message(final RandomStep step) {
        return switch (step.kind()) {
            case AMEND, AMEND_SMALLER, AMEND_STOP -> amend(step);
            case OCO -> oco(step);
            case LIST -> list(step);
            default -> newOrder(step);
        };
    }

    private byte[] newOrder(final RandomStep step) {
        final NewOrderEncoder e = new NewOrderEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, writer.account(step));
        e.instrumentId(step.instrument())
                .side(StepWriter.side(step))
                .orderType(OrderType.LIMIT)
                .timeInForce(step.b() % 7 == 6 ? TimeInForce.DAY : TimeInForce.GTC)
                .selfTradePrevention(prevention(step))
                .price(price(step, step.a()))
                .quantity(quantity(step))
                .clientOrderId(StepWriter.clientOrderId(step))
                .stopPrice(0)
                .displayQuantity(0)
                .expireTime(0)
                .quoteAmount(0)
                .trailingOffset(step.d() % 2 == 0 ? 0 : NewOrderEncoder.trailingOffsetNullValue())
                .trailingRate(step.d() % 2 == 0 ? 0 : NewOrderEncoder.trailingRateNullValue())
                .flags()
                .clear()
                .reduceOnly(step.d() % 8 == 7 && step.kind() != Kind.MARKET_QUOTE);
        kind(e, step);
        final long position = writer.model.position(writer.account(step), step.instrument());
        if (e.buffer().getByte(e.offset() + NewOrderEncoder.flagsEncodingOffset()) >= 2
                && position != 0
                && step.kind() != Kind.MARKET_QUOTE
                && step.b() % 8 != 7) {
            // A reduce-only order is accepted only on the side opposite to the position.
            e.side(position > 0 ? Side.SELL : Side.BUY);
        }
        if (step.a() % 7 == 3 && step.kind() != Kind.LIMIT) {
            e.flags().rejectIfTriggered(true);
        }
        if (usesExitOptions(step)) {
            final boolean isStop =
                    List.of(Kind.STOP, Kind.STOP_LIMIT, Kind.TRAILING_STOP).contains(step.kind());
            e.flags()
                    .persistent(isStop && step.d() % 13 < 6 || step.d() == 77)
                    .keepOnDisconnect(step.a() % 13 < (isStop ? 6 : 3));
            if (isStop && step.b() % 3 != 0) {
                e.selfTradePrevention(SelfTradePrevention.NULL_VAL);
            }
        }
        return writer.message(e);
    }

    /**
     * Whether a step sets exit options. Older encoding versions reject them, so they are rarely set under those
     * versions.
     */
    private boolean usesExitOptions(final RandomStep step) {
        return writer.model.encodingVersion() >= EncodingVersions.LASTING_STOPS || step.b() % 31 == 30;
    }

    /** Encodes an OCO pair, or an entry with exits around its price. Some combinations are deliberately invalid. */
    private byte[] list(final RandomStep step) {
        final Kind[] entries = {
            Kind.LIMIT,
            Kind.LIMIT,
            Kind.LIMIT,
            Kind.ICEBERG,
            Kind.IOC,
            Kind.MARKET,
            Kind.MARKET_QUOTE,
            Kind.GTD,
            Kind.STOP,
            Kind.STOP_LIMIT
        };
        final ListType type = List.of(ListType.BRACKET, ListType.BRACKET, ListType.OTO, ListType.OCO)
                .get(step.c() % 4);
        final List<byte[]> orders = new ArrayList<>();
        if (type != ListType.OCO) {
            orders.add(newOrder(step.with(entries[step.d() % entries.length], 0)));
        }
        if (type == ListType.OCO || step.b() % 5 != 0) {
            orders.add(leg(
                    step,
                    type,
                    List.of(
                                    Kind.LIMIT,
                                    Kind.LIMIT,
                                    Kind.POST_ONLY,
                                    Kind.TAKE_PROFIT,
                                    Kind.TAKE_PROFIT_LIMIT,
                                    Kind.GTD,
                                    Kind.MARKET)
                            .get(step.b() % 7),
                    1));
        }
        if (type == ListType.OCO || step.b() % 5 != 1) {
            orders.add(leg(
                    step,
                    type,
                    step.a() % 11 == 0 ? Kind.TRAILING_STOP : step.a() % 2 == 0 ? Kind.STOP : Kind.STOP_LIMIT,
                    -1));
        }
        final NewOrderListEncoder e =
                new NewOrderListEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, writer.account(step));
        final NewOrderListEncoder.OrdersEncoder group =
                e.listType(type).clientListId(StepWriter.clientOrderId(step)).ordersCount(orders.size());
        final int fields = MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.ENCODED_LENGTH;
        for (final byte[] order : orders) {
            writer.buffer.putBytes(e.limit(), order, fields, order.length - fields);
            group.next();
        }
        return Arrays.copyOf(writer.buffer.byteArray(), e.limit());
    }

    private byte[] leg(final RandomStep step, final ListType type, final Kind kind, final int gain) {
        final byte[] message = newOrder(step.with(kind, 0));
        final NewOrderEncoder e =
                new NewOrderEncoder().wrap(new UnsafeBuffer(message), MessageHeaderEncoder.ENCODED_LENGTH);
        final NewOrderDecoder d = new NewOrderDecoder().wrapAndApplyHeader(e.buffer(), 0, new MessageHeaderDecoder());
        final boolean buys = step.buy() == (type != ListType.BRACKET && step.d() % 4 == 0);
        final long level = priceOf(step.instrument(), step.a() % SPREAD + (buys ? -gain : gain) * (step.d() % 37 % 5));
        e.side(buys ? Side.BUY : Side.SELL)
                .price(d.price() == 0 ? 0 : level)
                .stopPrice(d.stopPrice() == 0 ? 0 : level)
                .clientOrderId(step.d() % 6 == 0 ? "c" + (step.a() + gain + 1) % 12 : "")
                .flags()
                .reduceOnly(step.d() % 50 == 7);
        if (type == ListType.BRACKET) {
            e.quantity(0);
        } else if (step.c() % 3 == 0) {
            e.quantity(lotOf(step.instrument()) * (1 + step.d()));
        }
        return message;
    }

    private void kind(final NewOrderEncoder e, final RandomStep step) {
        switch (step.kind()) {
            case IOC -> e.timeInForce(TimeInForce.IOC);
            case FOK -> e.timeInForce(TimeInForce.FOK);
            case MARKET ->
                e.orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC).price(0);
            case MARKET_FOK ->
                e.orderType(OrderType.MARKET).timeInForce(TimeInForce.FOK).price(0);
            case MARKET_QUOTE ->
                e.side(Side.BUY)
                        .orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC)
                        .price(0)
                        .quantity(0)
                        .quoteAmount(
                                step.a() % EDGE_EVERY == EDGE_EVERY - 1
                                        ? EDGES.get(step.c() % EDGES.size())
                                        : amountOf(step.instrument()) * step.b() + step.c());
            case POST_ONLY -> e.flags().postOnly(true);
            case ICEBERG -> e.displayQuantity(lotOf(step.instrument()) * (1 + step.c() % 20));
            case GTD -> e.timeInForce(TimeInForce.GTD).expireTime(writer.now() + (step.c() - 5) * EngineFixture.SECOND / 8);
            case STOP -> waiting(e, step, OrderType.STOP);
            case STOP_LIMIT -> waiting(e, step, OrderType.STOP_LIMIT);
            case TAKE_PROFIT -> waiting(e, step, OrderType.TAKE_PROFIT);
            case TAKE_PROFIT_LIMIT -> waiting(e, step, OrderType.TAKE_PROFIT_LIMIT);
            case TRAILING_STOP -> trailing(e, step);
            case ODD -> odd(e, step);
            default -> {}
        }
    }

    private static void waiting(final NewOrderEncoder e, final RandomStep step, final OrderType type) {
        e.orderType(type).stopPrice(priceOf(step.instrument(), step.d() % SPREAD - 2));
        if (type == OrderType.STOP || type == OrderType.TAKE_PROFIT) {
            e.price(0);
        } else if (step.c() % 4 == 3) {
            e.timeInForce(step.c() % 8 == 7 ? TimeInForce.IOC : TimeInForce.FOK);
        } else if (step.c() % 5 == 4) {
            e.flags().postOnly(true);
        }
    }

    private static void trailing(final NewOrderEncoder e, final RandomStep step) {
        e.orderType(OrderType.TRAILING_STOP).price(0);
        if (step.c() % 2 == 0) {
            e.trailingOffset(tickOf(step.instrument()) * (1 + step.d() % 6));
        } else {
            e.trailingRate(1 + 37 * (step.d() % 20));
        }
    }

    /** Sets an arbitrary type, time in force and flags, and gives one field a boundary value. */
    private static void odd(final NewOrderEncoder e, final RandomStep step) {
        e.orderType(OrderType.get((short) (1 + step.b() % 7))).timeInForce(TimeInForce.get((short) (1 + step.c() % 5)));
        e.flags().postOnly(step.d() % 3 == 2).reduceOnly(step.d() % 5 == 4);
        final long edge = EDGES.get(step.d() % EDGES.size());
        switch (step.a() % 12) {
            case 1 -> e.price(edge);
            case 2 -> e.quantity(edge);
            case 3 -> e.stopPrice(edge);
            case 4 -> e.displayQuantity(edge);
            case 5 -> e.expireTime(edge);
            case 6 -> e.quoteAmount(edge);
            case 7 -> e.trailingOffset(edge);
            case 8 -> e.trailingRate((int) edge);
            case 9 -> e.price(0);
            case 10 -> e.price(0).stopPrice(priceOf(step.instrument(), step.d() % SPREAD));
            case 11 -> e.stopPrice(priceOf(step.instrument(), step.d() % SPREAD));
            default -> e.clientOrderId("\u0001");
        }
    }

    private byte[] oco(final RandomStep step) {
        final NewOcoEncoder e = new NewOcoEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(e.header(), step, writer.account(step));
        final int up = step.buy() ? -1 : 1;
        final int middle = step.a() % SPREAD;
        final int apart = 1 + step.d() % 6 - (step.d() % 40 == 39 ? 8 : 0);
        e.instrumentId(step.instrument())
                .side(StepWriter.side(step))
                .timeInForce(ocoTimeInForce(step))
                .selfTradePrevention(prevention(step))
                .quantity(quantity(step))
                .limitPrice(priceOf(step.instrument(), middle + up * apart))
                .stopPrice(priceOf(step.instrument(), middle))
                .stopLimitPrice(step.c() % 2 == 0 ? 0 : priceOf(step.instrument(), middle - step.d() % 4))
                .expireTime(step.b() % 8 == 7 ? writer.now() + step.c() * EngineFixture.SECOND / 8 : 0)
                .clientOrderId(StepWriter.clientOrderId(step))
                .stopClientOrderId(step.c() % 5 == 4 ? "c" + step.d() % 12 : "")
                .flags()
                .clear()
                .postOnly(step.d() % 6 == 5)
                .reduceOnly(step.d() % 10 == 9)
                .rejectIfTriggered(step.a() % 7 == 3)
                .persistent(usesExitOptions(step) && step.d() % 13 < 6)
                .keepOnDisconnect(usesExitOptions(step) && step.a() % 13 < 4);
        return writer.message(e);
    }

    private static TimeInForce ocoTimeInForce(final RandomStep step) {
        if (step.b() % 8 == 7) {
            return TimeInForce.GTD;
        }
        return step.b() % 8 == 6 ? TimeInForce.DAY : step.b() % 40 == 5 ? TimeInForce.IOC : TimeInForce.GTC;
    }

    private byte[] amend(final RandomStep step) {
        final ModelExchange.OpenOrder order = writer.open(step);
        final AmendOrderEncoder e = new AmendOrderEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        e.orderId(order == null ? step.a() % 9 : order.id())
                .clientOrderId("")
                .newPrice(0)
                .newQuantity(0);
        e.newStopPrice(step.d() % 2 == 0 ? 0 : AmendOrderEncoder.newStopPriceNullValue());
        if (order == null || step.c() % 9 == 8) {
            writer.header(e.header(), step, writer.account(step));
            e.orderId(step.c() % 2 == 0 ? 0 : step.a() % 9)
                    .clientOrderId(StepWriter.clientOrderId(step))
                    .newPrice(price(step, step.a()))
                    .newQuantity(quantity(step));
            return writer.message(e);
        }
        writer.header(e.header(), step, order.account());
        final int instrument = (int) order.instrument();
        if (step.kind() == Kind.AMEND_SMALLER) {
            e.newQuantity(Math.max(lotOf(instrument), order.quantity() - lotOf(instrument) * (step.b() % 60)));
        } else {
            e.newPrice(
                            step.c() % 4 == 3 || order.stop() != 0 && step.c() % 3 != 0
                                    ? 0
                                    : priceOf(instrument, step.d() % SPREAD))
                    .newQuantity(step.c() % 4 == 2 ? 0 : lotOf(instrument) * (1 + step.b()));
            if (step.kind() == Kind.AMEND_STOP && (order.stop() != 0 || step.c() % 10 == 9)) {
                e.newStopPrice(priceOf(instrument, step.b() % SPREAD));
            }
        }
        return writer.message(e);
    }

    static SelfTradePrevention prevention(final RandomStep step) {
        return switch (step.d() % 11) {
            case 7 -> SelfTradePrevention.CANCEL_OLDEST;
            case 8 -> SelfTradePrevention.CANCEL_BOTH;
            case 9, 10 -> SelfTradePrevention.DECREMENT_AND_CANCEL;
            case 6 -> SelfTradePrevention.NULL_VAL;
            default -> SelfTradePrevention.CANCEL_NEWEST;
        };
    }

    static ConnectionState connectionState(final RandomStep step) {
        return switch (step.d() % 6) {
            case 4 -> ConnectionState.LOST;
            case 5 -> ConnectionState.CLOSED;
            default -> ConnectionState.OPEN;
        };
    }

    private static long price(final RandomStep step, final int offset) {
        if (step.instrument() == 3 && step.c() % 8 == 7) {
            // Some orders should fall below the minimum notional.
            return 1 + offset % SPREAD;
        }
        return step.b() % EDGE_EVERY == EDGE_EVERY - 1
                ? EDGES.get(step.c() % EDGES.size())
                : priceOf(step.instrument(), offset % SPREAD);
    }

    /** Returns a price a few ticks from the mid price, which corresponds to offset 8. */
    static long priceOf(final int instrument, final int offset) {
        return switch (instrument) {
            case 1 -> 10_000_000_000L + 1_000_000L * (offset - 8);
            case 2 -> 6_000_000_000_000L + 50_000_000L * (offset - 8);
            default -> 166_667L + offset - 8;
        };
    }

    static long tickOf(final int instrument) {
        return instrument == 1 ? 1_000_000L : instrument == 2 ? 50_000_000L : 1L;
    }

    static long lotOf(final int instrument) {
        return instrument == 1 ? 1_000_000L : instrument == 2 ? 10_000L : 100_000_000L;
    }

    private static long amountOf(final int instrument) {
        return instrument == 3 ? 100_000L : 100_000_000L;
    }

    private static long quantity(final RandomStep step) {
        return step.a() % EDGE_EVERY == EDGE_EVERY - 1
                ? EDGES.get(step.c() % EDGES.size())
                : lotOf(step.instrument()) * (1 + step.b());
    }
}
