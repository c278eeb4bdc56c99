package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.Currency;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.MaxFloor;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TimeInForce;

/**
 * The terms that a replace states but cannot change. FIX has a replace repeat its whole order, so each of them is
 * accepted if the order has it already, and refused otherwise. Immutable.
 */
final class RestatedTerms {
    private final List<Consumer<OrderRecord>> checks = new ArrayList<>();
    private final Message request;

    RestatedTerms(final Message request, final InstrumentDirectory instruments)
            throws FieldNotFound, IncorrectTagValue {
        this.request = request;
        request.getOptionalString(Symbol.FIELD)
                .ifPresent(symbol -> checks.add(order -> {
                    if (!instruments.require(symbol).symbol().equals(order.symbol())) {
                        throw otherOrder("Symbol (55)", order.compactSymbol());
                    }
                }));
        identifies(Side.FIELD, "Side (54)", order -> FixValues.side(order.side()));
        identifies(OrdType.FIELD, "OrdType (40)", order -> FixValues.type(order.type()));
        if (request.isSetField(Currency.FIELD)) {
            checks.add(order -> OrderReader.requireCurrency(request, order.symbol()));
        }
        addDuration();
        addOptions();
        if (FixValues.typeOf(request).equals(Responses.AMEND)) {
            final long quantity = OrderReader.amount(request, OrderQty.FIELD);
            checks.add(order -> {
                if (quantity > order.quantity()) {
                    throw ApiError.unsupported("OrderQty (38): a larger order cannot keep its priority: replace it");
                }
            });
        }
    }

    boolean isEmpty() {
        return checks.isEmpty();
    }

    /** Throws an {@link ApiException} that names the first field in which the request differs from the order. */
    void require(final OrderRecord order) {
        checks.forEach(check -> check.accept(order));
    }

    boolean agreeWith(final OrderRecord order) {
        try {
            require(order);
            return true;
        } catch (final ApiException ex) {
            return false;
        }
    }

    /** The cluster refuses any trigger price for a trailing stop or a triggered limit order, even the present one. */
    static AmendRequest withoutFixedTrigger(final AmendRequest terms, final OrderRecord order) {
        if (order == null || terms.stopPrice() != order.spec().stopPrice()) {
            return terms;
        }
        final boolean isTriggeredLimit =
                OrderTypes.hasLimitPrice(order.type()) && !order.state().waiting() && !order.isPending();
        return isTriggeredLimit || !OrderTypes.hasStopPrice(order.type())
                ? new AmendRequest(terms.price(), terms.quantity(), 0)
                : terms;
    }

    private void addDuration() throws FieldNotFound {
        fixedCode(TimeInForce.FIELD, "TimeInForce", terms -> FixValues.timeInForce(terms.timeInForce()));
        if (request.isSetField(ExpireTime.FIELD)) {
            // Reports state times in microseconds.
            final long micros = TimeUnit.NANOSECONDS.toMicros(OrderReader.expireTime(request));
            fixed(ExpireTime.FIELD, "ExpireTime", terms -> TimeUnit.NANOSECONDS.toMicros(terms.expireTime()) == micros);
        }
    }

    private void addOptions() throws IncorrectTagValue {
        final String instructions = OrderReader.instructions(request);
        fixed(
                ExecInst.FIELD,
                "ExecInst",
                terms -> terms.postOnly() == instructions.contains(OrderReader.POST_ONLY)
                        && terms.reduceOnly() == instructions.contains(OrderReader.REDUCE_ONLY));
        final long visible = OrderReader.amount(request, MaxFloor.FIELD);
        fixed(MaxFloor.FIELD, "MaxFloor", terms -> terms.displayQuantity() == visible);
        final int bips = OrderReader.bips(request);
        fixed(Tags.TRAILING_BIPS, "TriggerTrailingDeltaBips", terms -> terms.trailingBips() == bips);
        fixedCode(
                Tags.TRIGGER_DIRECTION,
                "TriggerPriceDirection",
                terms -> OrderTypes.isConditional(terms.type())
                        ? FixValues.direction(terms.type(), terms.side())
                        : null);
        fixedCode(
                Tags.SELF_TRADE_PREVENTION,
                "SelfTradePreventionMode",
                terms -> FixValues.prevention(terms.prevention()));
        fixedCode(Tags.PERSISTENT, "Persistent", terms -> terms.persistent() ? 'Y' : 'N');
        fixedCode(Tags.KEEP_ON_DISCONNECT, "KeepOnDisconnect", terms -> terms.keepOnDisconnect() ? 'Y' : 'N');
    }

    /** A request that differs in such a field may mean another order. */
    private void identifies(final int field, final String name, final Function<OrderRecord, Character> code) {
        request.getOptionalString(field)
                .ifPresent(text -> checks.add(order -> {
                    final String expected = code.apply(order).toString();
                    if (!text.equals(expected)) {
                        throw otherOrder(name, expected);
                    }
                }));
    }

    private void fixedCode(final int field, final String name, final Function<OrderSpec, Character> code) {
        final String text = request.getOptionalString(field).orElse("");
        fixed(field, name, terms -> Character.valueOf(text.charAt(0)).equals(code.apply(terms)));
    }

    private void fixed(final int field, final String name, final Predicate<OrderSpec> isSame) {
        if (request.isSetField(field)) {
            checks.add(order -> {
                if (!isSame.test(order.spec())) {
                    throw ApiError.unsupported(
                            name + " (" + field + "): cannot be changed: cancel the order, and place a new one");
                }
            });
        }
    }

    private static ApiException otherOrder(final String field, final String expected) {
        return new ApiException(
                400, "OTHER_ORDER", field + ": the order has " + expected + ", which cannot be changed");
    }
}
