package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;

/** Instruments for tests that have no read model. */
public final class TestInstruments {
    private TestInstruments() {}

    /** Creates a listed instrument without a collar, with the default minimum order value. */
    public static InstrumentInfo listed(
            final int instrumentId,
            final String symbol,
            final int baseAsset,
            final int quoteAsset,
            final String base,
            final String quote,
            final long tickSize,
            final long lotSize,
            final long maxOrderQuantity,
            final int protectionBand,
            final InstrumentStatus status,
            final long statusUntilNs) {
        return new InstrumentInfo(
                instrumentId,
                symbol,
                baseAsset,
                quoteAsset,
                base,
                quote,
                tickSize,
                lotSize,
                maxOrderQuantity,
                protectionBand,
                status,
                statusUntilNs,
                new InstrumentInfo.CollarRules(0, 0, 0),
                ProtocolLimits.MIN_NOTIONAL,
                new InstrumentInfo.Listing(ListingState.LISTED, 0, 0),
                base + quote);
    }
}
