package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.protocol.EncodingVersions;

/**
 * The rules that depend on the encoding version, in the order in which they were introduced. Until an operator enables
 * a version, this build must behave exactly as the builds that lack it. Each rule has its own predicate, even if it
 * shares its version with others. The version from which a whole command exists is part of its route instead.
 *
 * <p>No process serves below {@link EncodingVersions#MIN_SERVED}. The older rules remain because a node replays the log
 * that an earlier release has stored, and because every exchange is set up at version 1. {@code PinnedLogTest} guards
 * them.
 *
 * <p>{@link ExchangeState} extends this class, so that a check reads only one field.
 */
public abstract class VersionGates {
    private int encodingVersion = JournalFramer.FIRST_ENCODING_VERSION;

    VersionGates() {}

    /** Whether orders may be more than plain limit and market orders, and stop prices can be amended. */
    public final boolean hasAdvancedOrders() {
        return encodingVersion >= 2;
    }

    /** The encoding version of the next command's events. */
    public int encodingVersion() {
        return encodingVersion;
    }

    public void encodingVersion(final int value) {
        encodingVersion = value;
    }

    /** Whether mass quotes and cancels, OCO pairs, the kill switch, connections, timers and risk limits exist. */
    public final boolean hasTradingControls() {
        return encodingVersion >= 2;
    }

    /** Whether commands may be sent in batches. */
    public final boolean hasBatches() {
        return encodingVersion >= 2;
    }

    /** Whether an instrument's trading rules can be changed. */
    public final boolean hasInstrumentRules() {
        return encodingVersion >= 2;
    }

    /** Whether a market can have a status other than open and halted, or one that ends by itself. */
    public final boolean hasAllMarketStatuses() {
        return encodingVersion >= 2;
    }

    /** Whether trades update the accounts' positions. */
    public final boolean tracksPositions() {
        return encodingVersion >= 2;
    }

    /** Whether BalancesQuery is answered. */
    public final boolean hasBalancesQuery() {
        return encodingVersion >= 3;
    }

    /** Whether an API key may have the permission to withdraw. */
    public final boolean hasWithdrawals() {
        return encodingVersion >= 3;
    }

    /** Whether a key may be granted the role of a node. */
    public final boolean hasNodeRole() {
        return encodingVersion >= 3;
    }

    /** Whether commands that create money or change rules carry a signature. */
    public final boolean hasSignedCommands() {
        return encodingVersion >= 4;
    }

    /** Whether connections outlive their gateway's session for a minimum grace period. */
    public final boolean hasGatewayGracePeriod() {
        return encodingVersion >= 4;
    }

    /** Whether a key may be granted the role that manages user accounts. */
    public final boolean hasAccountsRole() {
        return encodingVersion >= 5;
    }

    /** Whether an API key may have an expiry time and a list of networks. */
    public final boolean hasApiKeyTerms() {
        return encodingVersion >= 5;
    }

    /** Whether orders below an instrument's minimum size are rejected. */
    public final boolean enforcesMinimumSize() {
        return encodingVersion >= 6;
    }

    /** Whether the outcome of an order that triggers at once includes its execution. */
    public final boolean reportsImmediateTriggers() {
        return encodingVersion >= 6;
    }

    /** Whether orders may belong to lists. */
    public final boolean hasOrderLists() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether a stop order may ask to be rejected if it would trigger at once. */
    public final boolean hasRejectIfTriggered() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether sub-accounts, volume tiers and market-maker protection exist. */
    public final boolean hasFirms() {
        return encodingVersion >= EncodingVersions.FIRMS;
    }

    /** Whether a maker's fee rate may be negative. */
    public final boolean allowsRebates() {
        return encodingVersion >= EncodingVersions.FIRMS;
    }

    /** Whether a stop-loss stays open for as long as it has something to protect. */
    public final boolean hasLastingStops() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether an order may ask to persist, or to be kept when its connection ends. */
    public final boolean hasPersistenceFlags() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether the prices of an order in a pair or list can be amended. */
    public final boolean allowsMovingTiedOrders() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether triggered orders enter the book before an auction is uncrossed. */
    public final boolean admitsTriggeredOrdersToAuctions() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether triggered orders wait unless their market is open and has no purge in progress. */
    public final boolean holdsTriggeredOrdersUntilOpen() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a market exit gets a new protection price from the book when it is activated. */
    public final boolean remeasuresBandOfMarketExits() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a reject-if-triggered exit is also checked against the price of its entry's first trade. */
    public final boolean checksExitsAgainstEntryPrice() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a stop-loss by default cancels its firm's resting order instead of itself. */
    public final boolean hasStopLossPrevention() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether an exit that its entry pays for records the API key that may amend it without a charge. */
    public final boolean recordsExemptKeys() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether an order that is enlarged gets its firm's current fee rates. */
    public final boolean repricesEnlargedOrders() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether an operator may cancel a single order. */
    public final boolean allowsOperatorCancels() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether the name of a sub-account may have characters outside ASCII. */
    public final boolean allowsNamesInAnyScript() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a transfer to a blocked account is rejected. */
    public final boolean refusesTransfersToBlockedAccounts() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a command may ask for a stored outcome without ever being executed. */
    public final boolean answersReplayOnlyRequests() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether a restored exchange skips the event sequences that it may have lost. */
    public final boolean skipsSequencesOnRestore() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether the limits that an operator sets apply, instead of the fixed ones. */
    public final boolean hasCapacityLimits() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether a part of the request store is reserved, and shared out among firms. */
    public final boolean hasRequestReserve() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether deposit ids have a sequence, by which the oldest are dropped. */
    public final boolean forgetsOldDeposits() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether the recorded hash of a large state covers only its summary. */
    public final boolean hashesSummaryOfLargeState() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether the last fill of a take-profit order does not count as the fill of a quote. */
    public final boolean tellsExitsFromQuotes() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether reduce-only orders are matched against their account's position instead of their firm's. */
    public final boolean guardsPositionsByAccount() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether commands may be numbered and sent in groups. */
    public final boolean hasGroups() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether resting orders have lasting public ids. */
    public final boolean hasPublicOrderIds() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether an order belongs to the connection that last placed, quoted or moved it. */
    public final boolean movesOrdersToLatestConnection() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether an order is rejected if its connection has already ended. */
    public final boolean refusesOrdersOfEndedConnections() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether triggered orders are in the book while an auction is still collecting. */
    public final boolean showsTriggeredOrdersInAuctions() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether a batch may contain mass quotes. */
    public final boolean allowsQuotesInBatches() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether a mass quote may report on its levels and skip those that cross. */
    public final boolean hasQuoteResults() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether large mass cancels and mass expiries are carried out in slices. */
    public final boolean cancelsInSlices() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether a session with an older fencing token is kept from taking a logical connection back. */
    public final boolean fencesSupersededSessions() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a self-trade prevention mode of 0 means that the sender chose none. */
    public final boolean allowsUnsetPrevention() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** Whether a request that arrives after its deadline gets its stored outcome. */
    public final boolean answersLateRetries() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a gateway's cancel is executed after its deadline. */
    public final boolean executesLateCancels() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether the accounts' senders have a reserve, which firms with large windows cannot take. */
    public final boolean hasSenderReserve() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether the second half of the request store is shared out among firms, and not only its reserve. */
    public final boolean sharesOutRequestStore() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether fill-or-kill orders and market buys by amount look at a limited number of resting orders. */
    public final boolean boundsBookSearches() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a customer's kill switch writes no AccountChanged event if the account is already blocked. */
    public final boolean omitsRepeatedKillSwitches() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a command's deadline is separate from the time for which its outcome is remembered. */
    public final boolean hasDeadlines() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a cancel spares only the orders that were accepted after its cut-off, and always reports that. */
    public final boolean hasCancelCutoffs() {
        return encodingVersion >= EncodingVersions.CUTOFFS;
    }

    /** Whether a change of tick rounds all prices that the exchange has derived, instead of cancelling their orders. */
    public final boolean roundsDerivedPrices() {
        return encodingVersion >= EncodingVersions.CUTOFFS;
    }

    /** Whether a market keeps trading while a backlog of expiries, dead-man timers or grace periods is worked off. */
    public final boolean tradesAroundOverdueOrders() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a market that refuses all new orders is published as cancel-only. */
    public final boolean publishesRefusalOfOrders() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }

    /** Whether a new instrument may be announced, open by auction, or have its own minimum order value. */
    public final boolean hasListings() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether a halt of all markets ends by restoring each one's earlier status. */
    public final boolean hasGeneralHalts() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether a new asset may have a display name, a scale and decimals. */
    public final boolean describesAssets() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether a new asset or instrument is rejected if its name could mean two things. */
    public final boolean refusesAmbiguousNames() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether payments may have references, labels and beneficiaries, and adjustments an id. */
    public final boolean hasPaymentDetails() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether an account may have the status CLOSED. */
    public final boolean hasClosedAccounts() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether a part of each side of a book is reserved, so that no firm can fill it. */
    public final boolean reservesRoomInBooks() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether an amendment may name a quantity above the instrument's largest order, if it enlarges nothing. */
    public final boolean allowsReducingOversizedOrders() {
        return encodingVersion >= EncodingVersions.LIFECYCLES;
    }

    /** Whether every block cancels the account's orders, so that a blocked account has none. */
    public final boolean cancelsOrdersOfBlockedAccounts() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether an operator may set a sub-account's limits, as a recovery does on behalf of the master. */
    public final boolean letsOperatorsLimitSubAccounts() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether a market order also stays within one protection band of its instrument's reference price. */
    public final boolean hasReferencePrices() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether a transfer of a part of the available balance may have only as many decimals as its asset. */
    public final boolean checksDecimalsOfTransfers() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the cancellation of a trailing stop reports its last trigger. */
    public final boolean reportsTriggerOfCancelledTrailingStops() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the event of a new withdrawal has the request's maximum fee. */
    public final boolean reportsMaxFeeOfWithdrawals() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /**
     * Whether every stop waits for liquidity unless it is IOC or FOK, and by default cancels its firm's orders in its
     * way. Earlier, only persistent stops and exits did. The flag {@code shrinks} exists too.
     */
    public final boolean keepsEveryStop() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the journal's readers know the cancel reason {@code RECOVERY}. */
    public final boolean hasRecoveryReason() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the request id of a refused withdrawal or transfer may be used again. */
    public final boolean forgetsRefusedPayments() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the shared part of the request store is handed out at a pace, and not as fast as it is asked for. */
    public final boolean pacesRequests() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether a new API key records who has created it. */
    public final boolean recordsKeyOwners() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether a revoked API key, and a secret that has been replaced, can never work again. */
    public final boolean hasFinalRevocations() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether an operator may acknowledge the journal, on behalf of a consumer outside the exchange. */
    public final boolean allowsOperatorAcknowledgements() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether a command that changes settings may omit some, which then keep their values. */
    public final boolean keepsOmittedSettings() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }
}
