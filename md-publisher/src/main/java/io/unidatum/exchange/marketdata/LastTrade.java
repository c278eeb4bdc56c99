package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;

/**
 * The public details of a trade.
 *
 * @param price the price, in fixed point with 8 decimals.
 * @param quantity the base quantity, in fixed point with 8 decimals.
 * @param takerSide side of the order that arrived later.
 * @param time the cluster time of the trade, in ns.
 * @param kind continuous trading or call auction.
 */
record LastTrade(
        long instrumentSequence, long tradeId, long price, long quantity, Side takerSide, long time, TradeKind kind) {}
