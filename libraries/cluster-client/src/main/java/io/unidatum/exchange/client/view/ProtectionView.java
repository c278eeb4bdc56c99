package io.unidatum.exchange.client.view;

/**
 * An account's market-maker protection in one instrument.
 *
 * @param quantity the filled quantity that triggers it, in units of 10<sup>-8</sup> base; 0 if it is disabled.
 * @param freezeNs the duration of a freeze; 0 if a freeze lasts until the protection is set again.
 * @param frozenUntil the cluster time in ns at which the freeze ends; 0 if the protection has not triggered, or
 *     {@link Long#MAX_VALUE} if the freeze lasts until it is set again.
 */
public record ProtectionView(
        long account, int instrumentId, long quantity, long windowNs, long freezeNs, long frozenUntil) {
    /** Whether new quotes are rejected at the given cluster time, in ns. */
    public boolean isFrozenAt(final long time) {
        return time < frozenUntil;
    }
}
