package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.SetListingEncoder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Option;

/** The options that set an instrument's opening. */
public final class OpeningOptions {
    public static final String OPENS = "--opens";
    public static final String ANNOUNCED = "--announced";
    public static final String OPENING_AUCTION = "--opening-auction";

    @Option(
            names = OPENS,
            paramLabel = Dates.TIME_LABEL,
            converter = Dates.Time.class,
            description = "Announce it, and open it at " + Dates.TIME_FORM)
    private Instant time;

    @Option(names = ANNOUNCED, description = "Announce it without an opening time")
    private boolean isUnscheduled;

    @Option(
            names = OPENING_AUCTION,
            paramLabel = "TIME",
            description = "Open it with an auction of this length, such as 5m; up to 1d; 0: without one")
    private String auction;

    boolean announces() {
        return time != null || isUnscheduled;
    }

    boolean isEmpty() {
        return !announces() && auction == null;
    }

    /** Returns the opening with the given options in place of its own values. */
    Opening appliedTo(final Opening before) {
        if (time != null && isUnscheduled) {
            throw new UserError("give either --opens or --announced");
        }
        final long auctionNs = auction == null ? before.auctionNs() : Durations.parseStatusLength(auction);
        if (!announces()) {
            return new Opening(before.listing(), before.time(), auctionNs);
        }
        final long timeNs = time == null ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, time);
        return new Opening(ListingState.ANNOUNCED, timeNs, auctionNs);
    }

    /** Returns an opening for a command, without the values that the options leave as they are. */
    Opening namedPartOf(final Opening opening, final OmittedOptions omitted) {
        final ListingState named = announces() || opening.listing() == ListingState.LISTED ? opening.listing() : null;
        return new Opening(
                omitted.field(named, opening.listing(), ListingState.NULL_VAL),
                omitted.field(named, opening.time(), SetListingEncoder.openTimeNullValue()),
                omitted.field(auction, opening.auctionNs(), SetListingEncoder.openingAuctionNsNullValue()));
    }
}
