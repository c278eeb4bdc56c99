package io.unidatum.exchange.client.view;

/**
 * An account's market-maker protection in one instrument.
 *
 * @param quantity 10<sup>-8</sup> base; 0 if it was switched off.
 * @param freezeNs 0 if a freeze lasts until the protection is set again.
 * @param frozenUntil cluster time, ns; 0 if it has not fired, {@link Long#MAX_VALUE} until it is set again.
 */
public record ProtectionView(
        long account, int instrumentId, long quantity, long windowNs, long freezeNs, long frozenUntil) {
    /** Whether new quotes are refused at a time, in ns. */
    public boolean isFrozenAt(final long time) {
        return time < frozenUntil;
    }
}
