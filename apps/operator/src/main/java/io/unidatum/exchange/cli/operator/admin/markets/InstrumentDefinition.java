package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.order.CreateInstrumentEncoder;

/**
 * The definition of an instrument.
 *
 * @param tickSize the price increment, in units of 10<sup>-8</sup>.
 * @param lotSize the quantity increment, in units of 10<sup>-8</sup>; tick times lot is a multiple of 10<sup>8</sup>.
 * @param maxOrderQuantity the maximum quantity of one order, in units of 10<sup>-8</sup>.
 * @param protectionBand how far market orders may trade beyond the best or reference price, in parts per million.
 */
public record InstrumentDefinition(
        long instrumentId,
        String symbol,
        int baseAsset,
        int quoteAsset,
        long tickSize,
        long lotSize,
        long maxOrderQuantity,
        int protectionBand) {

    public static InstrumentDefinition of(
            final long instrumentId,
            final String symbol,
            final int baseAsset,
            final int quoteAsset,
            final String tickSize,
            final String lotSize,
            final String maxOrderQuantity,
            final int protectionBand) {
        return new InstrumentDefinition(
                instrumentId,
                symbol,
                baseAsset,
                quoteAsset,
                Decimal8.parse(tickSize),
                Decimal8.parse(lotSize),
                Decimal8.parse(maxOrderQuantity),
                protectionBand);
    }

    /** Builds the command that creates the instrument, and opens it at once. */
    public AdminRequest request() {
        return commands -> put(commands.createInstrument());
    }

    AdminRequest request(final long minNotional, final Opening opening) {
        return commands -> put(commands.createInstrumentWithListing())
                .minNotional(minNotional)
                .listing(opening.listing())
                .openTime(opening.time())
                .openingAuctionNs(opening.auctionNs());
    }

    private CreateInstrumentEncoder put(final CreateInstrumentEncoder command) {
        return command.instrumentId(instrumentId)
                .symbol(symbol)
                .baseAsset(baseAsset)
                .quoteAsset(quoteAsset)
                .tickSize(tickSize)
                .lotSize(lotSize)
                .maxOrderQuantity(maxOrderQuantity)
                .protectionBand(protectionBand);
    }
}
