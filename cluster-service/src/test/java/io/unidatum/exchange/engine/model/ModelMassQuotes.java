package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Models MassQuote, which atomically replaces an account's quotes in an instrument. */
final class ModelMassQuotes {
    static final int MAX_QUOTES = 64;

    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelMassQuotes(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    void onMassQuote(final ModelCommand command) {
        final MassQuoteDecoder d = command.read(new MassQuoteDecoder());
        final ModelAccount account = rules.customer(command.account);
        final boolean skips = d.flags().skipCrossing();
        if (d.quotes().count() > 0 && !skips) {
            exchange.retention.checkNotSuspended();
        }
        d.sbeRewind();
        final ModelInstrument instrument = rules.instrument(d.instrumentId());
        final int flags = d.flags().getRaw();
        Rejected.when(
                state.prevention(d.selfTradePreventionRaw()) == SelfTradePrevention.SBE_UNKNOWN
                        || (flags & ~0b110_0000_0001) != 0,
                RejectReason.UNKNOWN_ENUM_VALUE);
        final boolean postOnly = d.flags().postOnly() || skips;
        final SelfTradePrevention prevention = ModelNewOrders.prevention(state.prevention(d.selfTradePreventionRaw()));
        final List<ModelOrder> quotes = new ArrayList<>();
        for (final MassQuoteDecoder.QuotesDecoder q : d.quotes()) {
            Rejected.when(q.side() == Side.NULL_VAL || q.side() == Side.SBE_UNKNOWN, RejectReason.UNKNOWN_ENUM_VALUE);
            ModelOrderRules.checkQuantity(instrument, q.quantity());
            ModelOrderRules.checkPrice(instrument, q.price());
            final ModelOrder quote = exchange.newOrders.start(command, account, instrument);
            quote.side = q.side();
            quote.price = q.price();
            quote.quantity = q.quantity();
            quote.leaves = q.quantity();
            quote.type = OrderType.LIMIT;
            quote.timeInForce = TimeInForce.GTC;
            quote.prevention = prevention;
            quote.postOnly = postOnly;
            quote.massQuote = true;
            quotes.add(quote);
        }
        checkShape(quotes);
        final List<ModelOrder> present = state.orders(
                        o -> o.account == account && o.instrument == instrument && o.massQuote)
                .toList();
        Rejected.when(
                !present.isEmpty() && present.stream().allMatch(o -> command.spares(o, state)),
                RejectReason.EXPIRED_COMMAND);
        final List<ModelOrder> levels = List.copyOf(quotes);
        quotes.removeIf(q -> skips && instrument.status != InstrumentStatus.AUCTION && wouldTake(q, present));
        final long skipped = bits(levels, q -> !quotes.contains(q));
        final Map<ModelOrder, ModelOrder> kept = new LinkedHashMap<>();
        for (final ModelOrder quote : quotes) {
            present.stream()
                    .filter(o -> o.side == quote.side && o.price == quote.price)
                    .findFirst()
                    .ifPresent(o -> kept.put(o, quote));
        }
        RejectReason refusal = RejectReason.NONE;
        try {
            admit(command, quotes, present, kept);
        } catch (final Rejected e) {
            Rejected.when(!skips, e.reason);
            refusal = e.reason;
            quotes.clear();
            kept.clear();
        }
        if (skips || d.flags().reportLevels()) {
            exchange.outcome.orderId = state.nextOrderId;
            exchange.outcome.filled = bits(levels, kept::containsValue);
            exchange.outcome.leaves = skipped;
            exchange.outcome.filledNotional = Exact.of(state.lastSequence);
            exchange.outcome.fee = Exact.of(refusal.value());
        }
        replace(quotes, present, kept);
    }

    private static long bits(final List<ModelOrder> levels, final Predicate<ModelOrder> condition) {
        return levels.stream()
                .filter(condition)
                .mapToLong(level -> 1L << levels.indexOf(level))
                .sum();
    }

    /** Checks the new quotes. If they pass, the kept orders go to the command's key and connection. */
    private void admit(
            final ModelCommand command,
            final List<ModelOrder> quotes,
            final List<ModelOrder> present,
            final Map<ModelOrder, ModelOrder> kept) {
        if (quotes.isEmpty()) {
            return;
        }
        final ModelAccount account = quotes.get(0).account;
        final ModelInstrument instrument = quotes.get(0).instrument;
        final boolean postOnly = quotes.get(0).postOnly;
        exchange.retention.checkNotSuspended();
        checkAccess(account, instrument, quotes, present, postOnly);
        quotes.forEach(quote -> rules.checkWorth(quote, quote.price));
        checkRisk(account, quotes, present);
        final Map<Integer, BigInteger> more = checkFunds(account, quotes, present, kept);
        final boolean takes = instrument.isTrading() && quotes.stream().anyMatch(q -> wouldTake(q, present));
        Rejected.when(postOnly && takes, RejectReason.POST_ONLY_WOULD_TAKE);
        final long key = exchange.spending.keyOf(command);
        present.stream().filter(o -> o.key != key).forEach(o -> more.merge(o.heldAsset(), o.hold(), BigInteger::add));
        more.forEach((asset, need) -> exchange.spending.check(key, asset, need));
        kept.keySet().forEach(o -> o.key = key);
        kept.forEach((order, quote) -> order.connectionId = quote.connectionId);
        account.countOrder(state.time);
    }

    private static void checkShape(final List<ModelOrder> quotes) {
        boolean wrong = quotes.size() > MAX_QUOTES;
        for (final ModelOrder a : quotes) {
            for (final ModelOrder b : quotes) {
                wrong |= a != b && a.side == b.side && a.price == b.price;
                wrong |= a.side == Side.BUY && b.side == Side.SELL && a.price >= b.price;
            }
        }
        Rejected.when(wrong, RejectReason.INVALID_QUOTE);
    }

    private void checkAccess(
            final ModelAccount account,
            final ModelInstrument instrument,
            final List<ModelOrder> quotes,
            final List<ModelOrder> present,
            final boolean postOnly) {
        Rejected.when(account.isBlocked(), RejectReason.ACCOUNT_BLOCKED);
        exchange.makers.checkNotFrozen(account, instrument);
        ModelPurges.checkNotPurging(instrument);
        Rejected.when(instrument.status == InstrumentStatus.HALTED, RejectReason.INSTRUMENT_HALTED);
        Rejected.when(instrument.status == InstrumentStatus.CANCEL_ONLY, RejectReason.INSTRUMENT_CANCEL_ONLY);
        final boolean takes = quotes.stream().anyMatch(q -> wouldTake(q, present));
        Rejected.when(
                instrument.status == InstrumentStatus.POST_ONLY && takes && !postOnly,
                RejectReason.INSTRUMENT_POST_ONLY);
        Rejected.when(!account.isWithinRate(state.time, 1), RejectReason.RATE_LIMITED);
    }

    private void checkRisk(final ModelAccount account, final List<ModelOrder> quotes, final List<ModelOrder> present) {
        quotes.forEach(rules::checkOrderLimits);
        for (final Side side : new Side[] {Side.BUY, Side.SELL}) {
            final List<ModelOrder> ofSide =
                    quotes.stream().filter(q -> q.side == side).toList();
            final BigInteger open =
                    ofSide.stream().map(q -> Exact.of(q.leaves)).reduce(BigInteger.ZERO, BigInteger::add);
            if (!ofSide.isEmpty()) {
                rules.checkPosition(ofSide.get(0), open, present);
            }
        }
        rules.checkRoomForOrders(account, quotes.get(0).instrument, quotes.size() - present.size());
    }

    /** Whether a quote would cross the book, ignoring the quotes being replaced. */
    private boolean wouldTake(final ModelOrder quote, final List<ModelOrder> present) {
        return state.book(quote.instrument, ModelState.opposite(quote.side)).stream()
                .filter(o -> !present.contains(o))
                .anyMatch(o -> ModelState.isWithin(quote.side, o.price, quote.price));
    }

    /** Checks that the account can fund the new quotes, and returns the net increase in its holds by asset. */
    private Map<Integer, BigInteger> checkFunds(
            final ModelAccount account,
            final List<ModelOrder> quotes,
            final List<ModelOrder> present,
            final Map<ModelOrder, ModelOrder> kept) {
        final Map<Integer, BigInteger> more = new HashMap<>();
        final Map<Side, BigInteger> open = new HashMap<>();
        for (final ModelOrder old : present) {
            more.merge(old.heldAsset(), old.hold().negate(), BigInteger::add);
            open.merge(old.side, Exact.of(-old.leaves), BigInteger::add);
        }
        for (final ModelOrder quote : quotes) {
            ModelOrder order = quote;
            for (final Map.Entry<ModelOrder, ModelOrder> entry : kept.entrySet()) {
                order = entry.getValue() == quote ? entry.getKey() : order;
            }
            final long leaves = order.leaves;
            order.leaves = quote.leaves;
            final Runnable oldRates = exchange.fees.onResize(order, quote.leaves > leaves);
            final boolean tooLarge = order.isTooLarge();
            more.merge(order.heldAsset(), tooLarge ? BigInteger.ZERO : order.need(), BigInteger::add);
            open.merge(order.side, Exact.of(quote.leaves), BigInteger::add);
            order.leaves = leaves;
            oldRates.run();
            Rejected.when(tooLarge, RejectReason.NOTIONAL_OVERFLOW);
        }
        more.forEach((asset, need) ->
                Rejected.when(need.compareTo(state.available(account, asset)) > 0, RejectReason.INSUFFICIENT_BALANCE));
        for (final ModelOrder quote : quotes) {
            final boolean adds =
                    kept.keySet().stream().noneMatch(old -> kept.get(old) == quote && old.leaves >= quote.leaves);
            exchange.sideCapacity.check(quote, open.get(quote.side), adds && ModelSideCapacity.isCheapBid(quote));
        }
        return more;
    }

    private void replace(
            final List<ModelOrder> quotes, final List<ModelOrder> present, final Map<ModelOrder, ModelOrder> kept) {
        present.stream()
                .filter(o -> !kept.containsKey(o))
                .forEach(o -> exchange.matching.cancel(o, CancelReason.MASS_QUOTE));
        present.stream()
                .filter(o -> kept.containsKey(o) && kept.get(o).leaves < o.leaves)
                .forEach(o -> resize(o, kept.get(o).leaves, true));
        present.stream()
                .filter(o -> kept.containsKey(o) && kept.get(o).leaves > o.leaves)
                .forEach(o -> resize(o, kept.get(o).leaves, false));
        for (final ModelOrder quote : quotes) {
            if (!kept.containsValue(quote)) {
                quote.id = state.nextOrderId++;
                state.orders.add(quote);
                exchange.orderEvents.accepted(quote);
                exchange.overdue.clearWayOf(quote);
                exchange.matching.execute(quote);
            }
        }
    }

    private void resize(final ModelOrder order, final long leaves, final boolean inPlace) {
        final OrderEventWriter.Before before = OrderEventWriter.Before.of(order);
        exchange.fees.onResize(order, !inPlace);
        order.quantity += leaves - order.leaves;
        order.leaves = leaves;
        order.visible = leaves;
        exchange.orderEvents.amended(order, before, inPlace);
        if (!inPlace) {
            order.place = null;
            exchange.overdue.clearWayOf(order);
            exchange.matching.execute(order);
        }
    }
}
