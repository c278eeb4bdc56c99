package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.FeeSchedule;

/** Maker and taker fee rates, in parts per million of a trade's value. */
record Fees(long maker, long taker) {
    static final Fees NONE = new Fees(0, 0);

    private static final int UNITS_PER_PPM = 100;
    private static final int PPM_PER_BIP = 100;

    static Fees of(final AccountFacts account, final int instrumentId) {
        final FeeSchedule.Rates rates = account.rates(instrumentId);
        return new Fees(rates.maker(), rates.taker());
    }

    long makerBips() {
        return maker / PPM_PER_BIP;
    }

    long takerBips() {
        return taker / PPM_PER_BIP;
    }

    /** Renders the discount object as disabled, since fees cannot be paid in another asset. */
    static ObjectNode noDiscount(final InstrumentInfo instrument) {
        return Json.object()
                .put("enabledForAccount", false)
                .put("enabledForSymbol", false)
                .put("discountAsset", instrument.quote())
                .put("discount", Decimals.text(0));
    }

    /** Renders the rates. The buyer and seller rates are always zero. */
    ObjectNode toJson(final boolean withSides) {
        final ObjectNode json = Json.object()
                .put("maker", Decimals.text(maker * UNITS_PER_PPM))
                .put("taker", Decimals.text(taker * UNITS_PER_PPM));
        if (withSides) {
            json.put("buyer", Decimals.text(0)).put("seller", Decimals.text(0));
        }
        return json;
    }
}
