package io.unidatum.exchange.network;

/**
 * An amount that can only be spent as a whole, on networks that have such.
 *
 * @param id of the transaction that made it, and its place there: {@code TRANSACTION:OUTPUT}.
 * @param units in the network's smallest unit.
 * @param mined whether it is a block's reward.
 */
public record Coin(String id, String address, long units, boolean mined) {
    public String transaction() {
        return id.substring(0, id.indexOf(':'));
    }
}
