package io.unidatum.exchange.protocol;

/** The values of {@code algorithm} in StateHashRecorded. */
public final class StateHashes {
    /** The hash of all messages of a snapshot, which is also that snapshot's checksum. */
    public static final int WHOLE_STATE = 1;

    /** The hash of the state that customers cannot grow, the counts of the rest, and the journal's chain hash. */
    public static final int SUMMARY = 2;

    private StateHashes() {}
}
