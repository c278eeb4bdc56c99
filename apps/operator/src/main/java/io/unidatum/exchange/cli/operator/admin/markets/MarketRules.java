package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.runtime.settings.Rates;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * An instrument's price protections.
 *
 * @param band the protection band of market orders, in parts per million.
 * @param collar in parts per million; 0 if there is none.
 * @param haltNs the length of a halt by the collar; 0 if an operator must end it.
 * @param auctionNs the length of the auction after a timed halt; 0 if there is none.
 */
public record MarketRules(int band, int collar, long haltNs, long auctionNs) {
    static MarketRules withBand(final int band) {
        return new MarketRules(band, 0, 0, 0);
    }

    public static MarketRules of(final InstrumentView market) {
        return new MarketRules(
                market.protectionBand(), market.collar(), market.haltDuration(), market.auctionDuration());
    }

    void check() {
        if (band < 1 || band >= Rates.WHOLE) {
            throw Rejects.error(
                    RejectReason.INVALID_LIMIT,
                    "a protection band is above 0 and below 100 %, not " + Rates.describe(band));
        }
        if (collar < 0 || collar >= Rates.WHOLE) {
            throw Rejects.error(
                    RejectReason.INVALID_LIMIT, "a collar is 0 or more and below 100 %, not " + Rates.describe(collar));
        }
    }

    public AdminRequest request(final long instrumentId, final long maxQuantity, final String reason) {
        return commands -> commands.setInstrumentRules()
                .instrumentId(instrumentId)
                .maxOrderQuantity(maxQuantity)
                .haltDurationNs(haltNs)
                .auctionDurationNs(auctionNs)
                .protectionBand(band)
                .collar(collar)
                .reason(reason);
    }

    String describe() {
        final String halt = haltNs == 0 ? "until an operator resumes trading" : "for " + Durations.format(haltNs);
        return (collar == 0 ? "no collar" : "collar " + Rates.describe(collar)) + ", halt by the collar " + halt + ", "
                + (auctionNs == 0 ? "no auction" : "auction of " + Durations.format(auctionNs))
                + " after a timed halt, protection band " + Rates.describe(band);
    }
}
