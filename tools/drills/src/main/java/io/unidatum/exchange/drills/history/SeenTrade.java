package io.unidatum.exchange.drills.history;

/**
 * A fill reported in a response.
 *
 * @param price in units of 10<sup>-8</sup>.
 * @param quantity in units of 10<sup>-8</sup>.
 */
public record SeenTrade(long tradeId, long price, long quantity) {}
