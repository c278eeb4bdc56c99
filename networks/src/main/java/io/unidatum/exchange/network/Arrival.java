package io.unidatum.exchange.network;

import java.math.BigInteger;

/**
 * What an address got of an asset by one transaction, in however many parts.
 *
 * @param transaction id, as the network's explorers know it.
 * @param address in its canonical form.
 * @param asset the exchange's name for it.
 * @param units in the smallest unit that the asset has on this network; above 0.
 * @param mined whether it is a block's reward, which cannot be spent for a hundred blocks.
 */
public record Arrival(String transaction, String address, String asset, BigInteger units, boolean mined) {
    /** An ordinary payment. */
    public Arrival(final String transaction, final String address, final String asset, final BigInteger units) {
        this(transaction, address, asset, units, false);
    }
}
