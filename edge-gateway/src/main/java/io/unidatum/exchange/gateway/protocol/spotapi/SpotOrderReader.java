package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTermRules.Term;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Reads new orders. Stateless. */
final class SpotOrderReader {
    private static final int MAX_BIPS = 9_999;
    private static final int NAME_BYTES = 11;

    private SpotOrderReader() {}

    /** Parses an order and consumes its parameters. */
    static OrderSpec read(final Parameters parameters, final Caller caller, final InstrumentDirectory instruments) {
        final InstrumentInfo instrument = parameters.market(instruments);
        final Side side = SpotEnums.side(parameters.requiredWord("side"));
        final String typeWord = parameters.requiredWord("type");
        final long trailingBips = parameters.number("trailingDelta", 0, 1);
        final OrderType type = SpotEnums.type(typeWord, trailingBips != 0);
        final boolean isMaker = typeWord.equals("LIMIT_MAKER");
        final TimeInForce timeInForce = timeInForce(parameters, type, isMaker);
        final long quoteAmount = Term.QUOTE_AMOUNT.isOf(type) ? parameters.amount("quoteOrderQty") : 0;
        parameters.skipLabels("strategy");
        final long displayQuantity = Term.DISPLAY_QUANTITY.isOf(type) ? parameters.amount("icebergQty") : 0;
        return OrderSpec.builder()
                .instrumentId(instrument.instrumentId())
                .side(side)
                .type(type)
                .timeInForce(timeInForce)
                .prevention(SpotEnums.prevention(parameters.word("selfTradePreventionMode")))
                .postOnly(isMaker)
                .price(Term.PRICE.isOf(type) ? parameters.requiredAmount("price") : 0)
                .quantity(quoteAmount == 0 ? parameters.requiredAmount("quantity") : 0)
                .stopPrice(Term.STOP_PRICE.isOf(type) ? parameters.requiredAmount("stopPrice") : 0)
                .displayQuantity(displayQuantity)
                .quoteAmount(quoteAmount)
                .trailingRate(trailingRate(trailingBips))
                .clientOrderId(name(parameters.text("newClientOrderId"), caller))
                .build()
                .rejectingIfTriggered(true);
    }

    /** Terms shared by all orders of a list, or by its pending orders. */
    record Shared(InstrumentInfo instrument, Side side, long quantity, SelfTradePrevention prevention) {
        OrderSpec.Builder order() {
            return OrderSpec.builder()
                    .instrumentId(instrument.instrumentId())
                    .side(side)
                    .quantity(quantity)
                    .prevention(prevention);
        }
    }

    /**
     * Parses one order of a list from the parameters with the given prefix.
     *
     * @param unnamed the default client order id.
     */
    static OrderSpec read(final Parameters parameters, final String prefix, final Shared shared, final String unnamed) {
        final String typeWord = parameters.requiredWord(prefix + "Type");
        final long trailingBips = parameters.number(prefix + "TrailingDelta", 0, 1);
        final OrderType type = SpotEnums.type(typeWord, trailingBips != 0);
        final String timeInForce = parameters.word(prefix + "TimeInForce");
        final String name = parameters.text(prefix + "ClientOrderId");
        parameters.skipLabels(prefix + "Strategy");
        return shared.order()
                .type(type)
                .timeInForce(OrderTermRules.timeInForce(
                        type, timeInForce == null ? TimeInForce.GTC : SpotEnums.timeInForce(timeInForce)))
                .postOnly(typeWord.equals("LIMIT_MAKER"))
                .price(Term.PRICE.isOf(type) ? parameters.requiredAmount(prefix + "Price") : 0)
                .stopPrice(Term.STOP_PRICE.isOf(type) ? parameters.requiredAmount(prefix + "StopPrice") : 0)
                .displayQuantity(parameters.amount(prefix + "IcebergQty"))
                .trailingRate(trailingRate(trailingBips))
                .clientOrderId(name == null ? unnamed : name(name, null))
                .build()
                .rejectingIfTriggered(true);
    }

    /** Validates a client order id, or derives one from the request's signature if none is given. */
    static String name(final String given, final Caller caller) {
        if (given != null) {
            return OrderParser.checkClientOrderId(given);
        }
        return caller.isSigned() ? HexFormat.of().formatHex(caller.signature(), 0, NAME_BYTES) : "";
    }

    /**
     * Derives a client order id from the ids of the other orders in a list. A retry has a new signature but the same
     * ids, so it gets the same result.
     */
    static String nameFrom(final List<String> names) {
        final byte[] hash = Sha256.of(String.join("\n", names).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, NAME_BYTES);
    }

    /** Parses the time in force. It is required for limit types other than LIMIT_MAKER; the rest accept only GTC. */
    private static TimeInForce timeInForce(final Parameters parameters, final OrderType type, final boolean isMaker) {
        final String word = parameters.word("timeInForce");
        if (Term.PRICE.isOf(type) && !isMaker) {
            if (word == null) {
                throw ApiError.missing("timeInForce");
            }
            return SpotEnums.timeInForce(word);
        }
        if (word != null && !word.equals("GTC")) {
            throw new ApiException(400, "NOT_NEEDED", "an order of this type has no timeInForce");
        }
        return OrderTermRules.timeInForce(type, TimeInForce.GTC);
    }

    private static int trailingRate(final long bips) {
        if (bips > MAX_BIPS) {
            throw ApiError.badRequest("INVALID_PARAMETER", "trailingDelta must be 1 to " + MAX_BIPS);
        }
        return (int) bips * OrderSpec.PPM_PER_BIP;
    }
}
