package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;

/**
 * An instrument's listing, and its part in a general halt. Orders never read it, because an instrument that is not
 * listed, or is part of a general halt, has the status HALTED.
 */
public final class Lifecycle {
    private ListingState listing = ListingState.LISTED;
    private long openingAuctionNs;
    private InstrumentStatus statusAfterHalt;
    private long durationAfterHaltNs;
    private boolean keepsStatus;

    Lifecycle() {}

    public ListingState listing() {
        return listing;
    }

    public boolean isListed() {
        return listing == ListingState.LISTED;
    }

    /** The length of the auction with which an announced instrument will open; 0 if there is none. */
    public long openingAuctionNs() {
        return openingAuctionNs;
    }

    public void listing(final ListingState newListing, final long newOpeningAuctionNs) {
        listing = newListing;
        openingAuctionNs = newOpeningAuctionNs;
    }

    public boolean isInGeneralHalt() {
        return statusAfterHalt != null;
    }

    /** The status that the end of the general halt restores; null if the instrument is not part of one. */
    public InstrumentStatus statusAfterHalt() {
        return statusAfterHalt;
    }

    /** How long that status then lasts; 0 if it has no end. */
    public long durationAfterHaltNs() {
        return durationAfterHaltNs;
    }

    public void afterHalt(final InstrumentStatus status, final long durationNs) {
        statusAfterHalt = status;
        durationAfterHaltNs = durationNs;
    }

    /**
     * Whether a general halt restored the present status or left it alone. Resuming all markets keeps such a status.
     */
    public boolean keepsStatus() {
        return keepsStatus;
    }

    public void keepStatus() {
        keepsStatus = true;
    }

    /** Called when the instrument gets a new status, which supersedes whatever a general halt has noted. */
    public void forgetGeneralHalt() {
        afterHalt(null, 0);
        keepsStatus = false;
    }
}
