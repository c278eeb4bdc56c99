package io.unidatum.exchange.gateway.orders;

/**
 * What a client wants to withdraw.
 *
 * @param amount that is to arrive, above 0, units of 10<sup>-8</sup>.
 * @param maxFee most that the fee may be, units of 10<sup>-8</sup>.
 * @param address as the journal is to have it, with the network if one was chosen.
 */
public record WithdrawalRequest(String asset, long amount, long maxFee, String address) {}
