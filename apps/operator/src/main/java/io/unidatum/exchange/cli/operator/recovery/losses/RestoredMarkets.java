package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Compares the lost statuses and listings of markets with the restored ones. */
public record RestoredMarkets(RestoredLedger ledger) {
    private static final List<InstrumentStatus> MOST_OPEN_FIRST = List.of(
            InstrumentStatus.OPEN,
            InstrumentStatus.AUCTION,
            InstrumentStatus.POST_ONLY,
            InstrumentStatus.CANCEL_ONLY,
            InstrumentStatus.HALTED);
    private static final String MARKET = """
            SELECT status, listing, coalesce(opens_at, 'epoch') FROM instruments
            WHERE instrument_id = ? AND symbol = ?""";
    private static final String LATER_STATUS = """
            SELECT EXISTS (SELECT FROM admin_audit WHERE event = 'InstrumentStatusChanged' AND occurred_at >= ?
              AND ? IN (0, (details ->> 'instrumentId')::bigint) AND %s)""";

    /** The restore itself halts every market, so a halt is not a decision against a lost status. */
    private static final String IS_DECIDED =
            LATER_STATUS.formatted("details ->> 'status' <> 'HALTED' AND " + ChangeQueries.IS_DECISION);

    private static final String IS_REPAIRED = LATER_STATUS.formatted(ChangeQueries.IS_REPAIR);

    /** The opening time is the epoch if the market has none. */
    private record Market(InstrumentStatus status, ListingState listing, Instant opens) {}

    /**
     * Returns the status that applies a lost one again. A market that the restore has halted is halted once more by
     * name, so that it stays halted when all markets resume.
     */
    public Optional<InstrumentStatus> statusToSet(final RecordedChange lost) throws SQLException {
        final Market market = market(lost);
        final InstrumentStatus status = InstrumentStatus.valueOf(lost.text("status"));
        if (market == null
                || market.listing() != ListingState.LISTED
                || status == InstrumentStatus.OPEN
                || isStatusDecided(lost)
                || hasLaterStatus(IS_REPAIRED, lost)) {
            return Optional.empty();
        }
        if (isTimed(lost)) {
            // The end of a timed status opens the market.
            final boolean lasts = time(lost, "until").isAfter(Instant.now());
            return Optional.of(status).filter(timed -> lasts && market.status() == InstrumentStatus.OPEN);
        }
        if (market.status() == InstrumentStatus.HALTED) {
            return Optional.of(InstrumentStatus.HALTED);
        }
        return Optional.of(status).filter(lostStatus -> isStricter(lostStatus, market.status()));
    }

    /** Whether a lost status is to be reported. An opening is not, because it would override the restore's halt. */
    public boolean lacksStatus(final RecordedChange lost) throws SQLException {
        final InstrumentStatus status = InstrumentStatus.valueOf(lost.text("status"));
        if (status == InstrumentStatus.OPEN || isTimed(lost) || isStatusDecided(lost)) {
            return false;
        }
        final Market market = market(lost);
        return market == null || market.listing() == ListingState.LISTED && isStricter(market.status(), status);
    }

    /** Whether a lost halt of all markets is neither in force nor ended by an operator. */
    public boolean lacksHaltOfAll(final RecordedChange lost) throws SQLException {
        return !hasLaterStatus(IS_DECIDED, lost)
                && Sql.is(ledger.connection(), "SELECT EXISTS (SELECT FROM instruments WHERE status <> 2)");
    }

    /** Returns the listing that keeps a market closed for as long as the lost one did. */
    public Optional<ListingState> listingToSet(final RecordedChange lost) throws SQLException {
        final Market market = market(lost);
        if (market == null || market.listing() == ListingState.DELISTED || ledger.isSuperseded(lost) || isOpen(lost)) {
            return Optional.empty();
        }
        // A market that has opened cannot be announced again.
        if (listing(lost) == ListingState.DELISTED || market.listing() == ListingState.LISTED) {
            return Optional.of(ListingState.DELISTED);
        }
        final Instant opens = time(lost, "openTime");
        final boolean isPostponed =
                !market.opens().equals(Instant.EPOCH) && (opens.equals(Instant.EPOCH) || opens.isAfter(market.opens()));
        return isPostponed ? Optional.of(ListingState.ANNOUNCED) : Optional.empty();
    }

    /** Whether a lost listing opens its market sooner than the restored one does. */
    public boolean lacksListing(final RecordedChange lost) throws SQLException {
        if (ledger.isSuperseded(lost)) {
            return false;
        }
        final Market market = market(lost);
        if (market == null) {
            return true;
        }
        if (isOpen(lost)) {
            return market.listing() != ListingState.LISTED;
        }
        return listing(lost) == ListingState.ANNOUNCED
                && (market.listing() != ListingState.ANNOUNCED
                        || !market.opens().equals(time(lost, "openTime")));
    }

    private boolean isStatusDecided(final RecordedChange lost) throws SQLException {
        return ledger.isSuperseded(lost) || hasLaterStatus(IS_DECIDED, lost);
    }

    private boolean hasLaterStatus(final String query, final RecordedChange lost) throws SQLException {
        return Sql.is(ledger.connection(), query, lost.time(), lost.number("instrumentId"));
    }

    private Market market(final RecordedChange lost) throws SQLException {
        return Sql.find(
                ledger.connection(),
                MARKET,
                row -> new Market(
                        InstrumentStatus.get(row.getShort(1)),
                        ListingState.get(row.getShort(2)),
                        row.getTimestamp(3).toInstant().truncatedTo(ChronoUnit.MILLIS)),
                lost.number("instrumentId"),
                lost.text("market"));
    }

    private static boolean isStricter(final InstrumentStatus one, final InstrumentStatus other) {
        return MOST_OPEN_FIRST.indexOf(one) > MOST_OPEN_FIRST.indexOf(other);
    }

    private static boolean isTimed(final RecordedChange status) {
        return !status.text("until").isEmpty();
    }

    /** Whether a lost listing would have opened its market by now. */
    private static boolean isOpen(final RecordedChange lost) {
        return listing(lost) == ListingState.LISTED
                || lost.number("openTime") != 0 && !time(lost, "openTime").isAfter(Instant.now());
    }

    private static ListingState listing(final RecordedChange lost) {
        return ListingState.valueOf(lost.text("listing"));
    }

    private static Instant time(final RecordedChange change, final String field) {
        return Instant.ofEpochSecond(0, change.number(field)).truncatedTo(ChronoUnit.MILLIS);
    }
}
