package io.unidatum.exchange.gateway.core.orders;

/**
 * New terms of an open order.
 *
 * @param price the new price, in units of 10<sup>-8</sup>; 0 if unchanged.
 * @param quantity the new total quantity including the filled part, in units of 10<sup>-8</sup>; 0 if unchanged.
 * @param stopPrice the new stop price of an untriggered order, in units of 10<sup>-8</sup>; 0 if unchanged.
 */
public record AmendRequest(long price, long quantity, long stopPrice) {}
