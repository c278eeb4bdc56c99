package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.PositionView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.math.BigInteger;

/**
 * Estimates the immediate fills of an order that the engine would accept. It runs in the gateway on the displayed book,
 * so that it neither delays matching nor reveals hidden quantities. Confined to the read model's thread.
 */
final class OrderPreview {
    private static final BigInteger PARTS_PER_MILLION = BigInteger.valueOf(1_000_000);

    private final OrderSpec order;
    private final OrderVerdict verdict;
    private final ExchangeView view;
    private final AccountView account;
    private final InstrumentView instrument;
    private final boolean isConditional;
    private final boolean mayRest;
    private final boolean waits;

    OrderPreview(final OrderSpec order, final OrderVerdict verdict, final ExchangeView view, final long accountId) {
        this.order = order;
        this.verdict = verdict;
        this.view = view;
        this.account = ReadModel.requireAccount(view, accountId);
        this.instrument = view.instrument(order.instrumentId());
        this.isConditional = OrderTypes.isConditional(order.type());
        this.mayRest = OrderTypes.hasLimitPrice(order.type()) && !OrderTermRules.isImmediate(order.timeInForce());
        this.waits = isConditional && !isTriggered();
    }

    /** Renders the estimated outcome for REST. */
    ObjectNode outcome() {
        final PreviewFill fill = fill();
        final int takerRate = view.rates(account, instrument.instrumentId()).taker();
        final ObjectNode json = Json.object()
                .put("symbol", instrument.symbol())
                .put("status", status(fill))
                .put("waiting_for_trigger", waits && !entersAuction())
                .put("filled_quantity", Amounts.text(fill.quantity()))
                .put(
                        "average_price",
                        fill.quantity() == 0
                                ? null
                                : Amounts.average(fill.notional(), BigInteger.valueOf(fill.quantity())))
                .put("fee", Amounts.text(fee(fill.notional(), takerRate)));
        json.set("hold", hold(order.side() == Side.BUY, verdict.hold()));
        if (verdict.exitHold() != 0) {
            json.set("exit_hold", hold(order.side() != Side.BUY, verdict.exitHold()));
        }
        return json.put("sequence", view.sequence());
    }

    private ObjectNode hold(final boolean isBuy, final long amount) {
        final int asset = isBuy ? instrument.quoteAsset() : instrument.baseAsset();
        return Json.object().put("asset", view.asset(asset).name()).put("amount", Amounts.text(amount));
    }

    private PreviewFill fill() {
        if (waits || instrument.status() == InstrumentStatus.AUCTION) {
            return PreviewFill.none(verdict.quantity(), false);
        }
        final long lots = (order.reduceOnly() ? Math.min(verdict.quantity(), reducible()) : verdict.quantity())
                / instrument.lotSize();
        if (lots == 0 || isConditional && mayOnlyRest()) {
            return PreviewFill.none(verdict.quantity(), true);
        }
        return new PreviewBook(view, instrument, order.side(), account.master().account(), verdict.price(), lots)
                .match(lots, prevention(), order.timeInForce() == TimeInForce.FOK);
    }

    private long reducible() {
        final PositionView held = account.position(instrument.instrumentId());
        return held == null ? 0 : Math.abs(held.position().quantity());
    }

    private boolean isTriggered() {
        return instrument.status() == InstrumentStatus.OPEN
                && hasReached(order, verdict.stopPrice(), instrument.lastPrice());
    }

    /** Whether a conditional order would trigger on arrival and enter the book of a running auction. */
    private boolean entersAuction() {
        return instrument.status() == InstrumentStatus.AUCTION
                && order.timeInForce() != TimeInForce.FOK
                && hasReached(order, verdict.stopPrice(), instrument.lastPrice());
    }

    /**
     * Whether the last price has already reached the trigger price. {@code lastPrice} is 0 if the market has never
     * traded.
     */
    static boolean hasReached(final OrderSpec order, final long trigger, final long lastPrice) {
        return lastPrice != 0
                && (OrderTypes.waitsForRise(order.type(), order.side() == Side.BUY)
                        ? trigger <= lastPrice
                        : trigger >= lastPrice);
    }

    /** Whether the triggered order would violate a post-only restriction. */
    private boolean mayOnlyRest() {
        final boolean isPostOnlyMarket = instrument.status() == InstrumentStatus.POST_ONLY;
        final long best = instrument.resting().bestPrice(order.side() == Side.BUY ? Side.SELL : Side.BUY);
        final boolean takes =
                best != 0 && (order.side() == Side.BUY ? best <= verdict.price() : best >= verdict.price());
        return isPostOnlyMarket && !mayRest || (isPostOnlyMarket || order.postOnly()) && takes;
    }

    private String status(final PreviewFill fill) {
        if (fill.isCancelled() || fill.left() != 0 && !staysOpen(fill)) {
            return "cancelled";
        }
        if (fill.left() == 0) {
            return "filled";
        }
        return fill.quantity() == 0 ? "new" : "partially_filled";
    }

    /** Whether the part of the order that does not trade at once stays open. */
    private boolean staysOpen(final PreviewFill fill) {
        if (fill.meetsCollar()) {
            return isConditional;
        }
        return waits || mayRest || isLastingStop() && !OrderTermRules.isImmediate(order.timeInForce());
    }

    private SelfTradePrevention prevention() {
        return order.prevention() == SelfTradePrevention.NULL_VAL && isLastingStop()
                ? SelfTradePrevention.CANCEL_OLDEST
                : order.prevention();
    }

    private boolean isLastingStop() {
        return view.encodingVersion() >= EncodingVersions.SAFEGUARDS
                ? OrderTypes.stopsLoss(order.type())
                : order.persistent();
    }

    /** Returns a fraction of a value, rounded down. */
    static BigInteger share(final BigInteger value, final int partsPerMillion) {
        return value.multiply(BigInteger.valueOf(partsPerMillion)).divide(PARTS_PER_MILLION);
    }

    /** Returns the fee, rounded up as in the cluster. */
    private static BigInteger fee(final BigInteger notional, final int rate) {
        return notional.multiply(BigInteger.valueOf(rate))
                .add(PARTS_PER_MILLION.subtract(BigInteger.ONE))
                .divide(PARTS_PER_MILLION);
    }
}
