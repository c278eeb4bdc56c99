package io.unidatum.exchange.protocol;

/** The values of {@code algorithm} in StateHashRecorded. */
public final class StateHashes {
    /** The hash of all messages of a snapshot, which is also that snapshot's checksum. */
    public static final int WHOLE_STATE = 1;

    /**
     * A hash that covers the state that does not grow with customer activity, the item counts of the remaining state,
     * and the journal's chain hash.
     */
    public static final int SUMMARY = 2;

    private StateHashes() {}
}
