package io.unidatum.exchange.network;

import java.math.BigInteger;

/** One side of a transfer, or a fee, in the asset's smallest unit. Debits are negative. */
public record Change(String transaction, String address, String asset, BigInteger units, boolean isFee) {
    /** Whether this change is a payment by a transaction to an address. */
    public boolean pays(final String id, final String recipient, final String paidAsset) {
        return transaction.equals(id) && address.equals(recipient) && asset.equals(paidAsset) && units.signum() > 0;
    }
}
