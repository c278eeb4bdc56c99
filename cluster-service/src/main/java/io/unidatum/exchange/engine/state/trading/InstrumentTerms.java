package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.state.assets.Asset;
import org.agrona.DirectBuffer;

/** The parameters of a new instrument. The symbol is 20 characters, zero padded, in a buffer of its own. */
public record InstrumentTerms(
        long id,
        DirectBuffer symbol,
        Asset base,
        Asset quote,
        long tickSize,
        long lotSize,
        long maxOrderQuantity,
        int protectionBand) {}
