package io.unidatum.exchange.client.view;

/**
 * One side of a transfer within a firm.
 *
 * @param amount units of 10<sup>-8</sup> of the asset; negative if it left the account.
 * @param time cluster time, ns.
 */
public record TransferView(long transferId, long account, int assetId, long amount, long time, long sequence) {}
