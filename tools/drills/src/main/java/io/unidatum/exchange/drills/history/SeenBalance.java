package io.unidatum.exchange.drills.history;

/**
 * A balance reported in a response.
 *
 * @param asset such as {@code USD}.
 * @param available in units of 10<sup>-8</sup>.
 * @param held in units of 10<sup>-8</sup>.
 */
public record SeenBalance(String asset, long available, long held) {}
