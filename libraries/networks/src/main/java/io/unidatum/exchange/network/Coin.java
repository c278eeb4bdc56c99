package io.unidatum.exchange.network;

/**
 * A Bitcoin transaction output, which can only be spent in full.
 *
 * @param id the outpoint, as {@code TRANSACTION:OUTPUT}.
 * @param units in the network's smallest unit.
 * @param mined whether it is a block reward.
 */
public record Coin(String id, String address, long units, boolean mined) {
    public String transaction() {
        return id.substring(0, id.indexOf(':'));
    }
}
