package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.Side;

/**
 * One side of a trade, as its account sees it. Prices and amounts are in units of 10<sup>-8</sup>.
 *
 * @param maker true if the order was resting.
 * @param auction true if the trade was made in a call auction, where both orders are resting.
 * @param price the price in the quote asset.
 * @param quantity the quantity of the base asset.
 * @param notional the value in the quote asset.
 * @param fee the fee for this fill in the quote asset; negative for a rebate.
 * @param time the cluster time in ns.
 */
public record FillView(
        long tradeId,
        long orderId,
        long account,
        int instrumentId,
        Side side,
        boolean maker,
        boolean auction,
        long price,
        long quantity,
        long notional,
        long fee,
        long time,
        long sequence) {}
