package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * When and how an instrument opens.
 *
 * @param listing {@code LISTED} if it opens at once, otherwise {@code ANNOUNCED}.
 * @param time the cluster time in ns at which an announced instrument opens; 0 if it waits for an operator.
 * @param auctionNs the length of its opening auction; 0 if it has none.
 */
public record Opening(ListingState listing, long time, long auctionNs) {
    static final Opening AT_ONCE = new Opening(ListingState.LISTED, 0, 0);

    public static Opening of(final InstrumentView market) {
        return new Opening(market.listing(), market.opensAt(), market.openingAuctionDuration());
    }

    /** Returns whether a command that asks for this opening may already have been executed on an instrument. */
    boolean isSatisfiedBy(final InstrumentView market) {
        return market.listing() == ListingState.LISTED
                ? time <= TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())
                : equals(of(market));
    }

    /** Applies the cluster's rule for an opening time, so that a dry run refuses the same times as the cluster. */
    void check(final long clusterTimeNs) {
        if (time != 0 && (time <= clusterTimeNs || time - clusterTimeNs > ProtocolLimits.MAX_ANNOUNCEMENT_NS)) {
            throw Rejects.error(RejectReason.INVALID_OPEN_TIME, Echo.time(time) + " does not");
        }
    }

    AdminRequest request(final int instrumentId, final String reason) {
        return commands -> commands.setListing()
                .instrumentId(instrumentId)
                .listing(listing)
                .openTime(time)
                .openingAuctionNs(auctionNs)
                .reason(reason);
    }

    /** Warns if this opening is meant to be immediate, but a halt of all instruments will hold it up. */
    List<String> warnings(final ExchangeView view, final StateSource state) {
        final boolean mayWait = listing == ListingState.LISTED
                && view.instruments().stream()
                        .anyMatch(market ->
                                market.listing() == ListingState.LISTED && market.status() == InstrumentStatus.HALTED);
        return mayWait && MarketStatuses.read(state).isHaltingAll()
                ? List.of(Echo.warning("all instruments are halted, so it opens only when that halt ends"))
                : List.of();
    }

    /** Returns the words that follow an instrument's symbol in a message, such as {@code opens now}. */
    String describe() {
        final String auction = auctionNs == 0 ? "" : ", with an auction of " + Durations.format(auctionNs);
        if (listing == ListingState.LISTED) {
            return "opens now" + auction;
        }
        return "is announced and opens " + (time == 0 ? "when an operator says so" : "at " + Echo.time(time)) + auction;
    }

    /** Returns the words that say whether an instrument trades, such as {@code is delisted}. */
    static String describe(final InstrumentView market) {
        if (market.listing() == ListingState.ANNOUNCED) {
            return of(market).describe();
        }
        return market.isDelisted()
                ? "is delisted"
                : "is listed with the status " + StatusActions.describe(market.status());
    }
}
