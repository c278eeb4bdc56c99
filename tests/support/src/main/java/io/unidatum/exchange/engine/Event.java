package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Decoded events without their origins, so that tests can compare whole event lists. */
public sealed interface Event {
    /** An order has passed its checks, and its funds are held. */
    record Accepted(
            long orderId,
            long account,
            long accountSequence,
            long price,
            long quantity,
            long available,
            long held,
            long instrument,
            int makerRate,
            int takerRate,
            Side side,
            OrderType type,
            TimeInForce timeInForce,
            String clientOrderId)
            implements Event {}

    /** An order has entered the book. */
    record Rested(long orderId, long instrumentSequence, long price, long quantity, long instrument, Side side)
            implements Event {}

    /** One side's part of a trade. */
    record Leg(
            long orderId,
            long account,
            long accountSequence,
            long leaves,
            long fee,
            long baseAvailable,
            long baseHeld,
            long quoteAvailable,
            long quoteHeld) {}

    /** A trade between a maker and a taker. */
    record Traded(
            long tradeId,
            long instrument,
            long instrumentSequence,
            long price,
            long quantity,
            long notional,
            Leg maker,
            Leg taker,
            Side takerSide)
            implements Event {}

    /** The remaining quantity of an order was cancelled. */
    record Cancelled(
            long orderId,
            long account,
            long accountSequence,
            long instrumentSequence,
            long price,
            long quantity,
            long available,
            long held,
            long instrument,
            Side side,
            CancelReason reason)
            implements Event {}

    /** An open order has new terms. */
    record Amended(
            long orderId,
            long account,
            long accountSequence,
            long instrumentSequence,
            long oldPrice,
            long oldLeaves,
            long newPrice,
            long newLeaves,
            long newQuantity,
            long available,
            long held,
            long instrument,
            Side side,
            boolean priorityKept)
            implements Event {}

    /** A balance has changed for a reason other than trading. */
    record BalanceChanged(
            long account, long accountSequence, int asset, long amount, long available, long held, boolean deposit)
            implements Event {}

    /** An account was created, or its settings have changed. */
    record AccountChanged(
            long account,
            long accountSequence,
            boolean blocked,
            int feeTier,
            long maxOpenOrders,
            long maxOrdersPerSecond)
            implements Event {}

    /** A status change. {@code until} is 0 unless it is timed; {@code byCommand} is true if a command caused it. */
    record StatusChanged(
            long instrument,
            long instrumentSequence,
            InstrumentStatus status,
            long until,
            String reason,
            boolean byCommand)
            implements Event {}

    /** An instrument has new trading rules. */
    record RulesChanged(
            long instrument,
            long instrumentSequence,
            long maxOrderQuantity,
            int protectionBand,
            int collar,
            long haltDurationNs,
            long auctionDurationNs,
            String reason)
            implements Event {}

    /** A call auction has found its price. */
    record Uncrossed(long instrument, long instrumentSequence, long price, long volume, long surplus)
            implements Event {}

    /** A trade of kind AUCTION. */
    record AuctionTraded(Traded trade) implements Event {}

    /** An iceberg shows its next part. */
    record Refilled(long orderId, long instrumentSequence, long price, long quantity, long instrument, Side side)
            implements Event {}

    /** An account has new risk limits. */
    record LimitsChanged(
            long account,
            long accountSequence,
            long instrument,
            long maxOrderQuantity,
            long maxOrderNotional,
            long maxPosition)
            implements Event {}

    /**
     * A connection change. {@code deadline} is 0 unless the connection is lost; {@code byCommand} is true if a command
     * caused it.
     */
    record ConnectionChanged(
            long account,
            long accountSequence,
            long connectionId,
            long sessionId,
            long gracePeriodNs,
            long deadline,
            ConnectionState state,
            boolean byCommand)
            implements Event {}

    /** An account's dead-man timer has changed. */
    record DeadManTimerSet(long account, long accountSequence, long timeoutNs, long deadline, boolean byCommand)
            implements Event {}

    /** The additional order attributes that follow an {@code Accepted} event. */
    record Terms(
            long orderId,
            long account,
            long accountSequence,
            long stopPrice,
            long displayQuantity,
            long expireTime,
            long quoteAmount,
            long trailingOffset,
            long linkedOrderId,
            int trailingRate)
            implements Event {}

    /** A conditional order was triggered. */
    record Triggered(
            long orderId,
            long account,
            long accountSequence,
            long stopPrice,
            long price,
            long available,
            long held,
            long instrument,
            Side side)
            implements Event {}

    /** The exchange has reduced the quantity of an open order. */
    record Reduced(
            long orderId,
            long account,
            long accountSequence,
            long instrumentSequence,
            long price,
            long quantity,
            long displayedQuantity,
            long leaves,
            long available,
            long held,
            long instrument,
            Side side,
            CancelReason reason)
            implements Event {}

    /** A fee tier has new rates. */
    record FeeTierChanged(int tier, int makerRate, int takerRate) implements Event {}

    /** Any other event, as its decoder shows it. */
    record Other(String text) implements Event {}
}
