package io.unidatum.exchange.network;

import java.math.BigInteger;

/** One side of a transfer, or a fee, in the asset's smallest unit. Debits are negative. */
public record Change(String transaction, String address, String asset, BigInteger units, boolean isFee) {}
