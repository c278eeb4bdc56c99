package io.unidatum.exchange.gateway.core.orders;

/**
 * New terms of an open order.
 *
 * @param price units of 10<sup>-8</sup>, 0 if unchanged.
 * @param quantity new total, filled part included, units of 10<sup>-8</sup>, 0 if unchanged.
 * @param stopPrice of an untriggered order, units of 10<sup>-8</sup>, 0 if unchanged.
 */
public record AmendRequest(long price, long quantity, long stopPrice) {}
