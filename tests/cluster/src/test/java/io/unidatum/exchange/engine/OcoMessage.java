package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.EngineFixture.d;

import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import java.util.function.Consumer;
import java.util.function.Function;

/** Builds a NewOco command for DEC/USD. */
public final class OcoMessage implements Function<Commands, byte[]> {
    private final Consumer<NewOcoEncoder> fields;

    private OcoMessage(final Consumer<NewOcoEncoder> fields) {
        this.fields = fields;
    }

    public static OcoMessage of(final Side side, final String quantity, final String limitPrice, final String stopPrice) {
        return new OcoMessage(pair -> pair.instrumentId(DEC_USD)
                .side(side)
                .timeInForce(TimeInForce.GTC)
                .quantity(d(quantity))
                .limitPrice(d(limitPrice))
                .stopPrice(d(stopPrice)));
    }

    private OcoMessage with(final Consumer<NewOcoEncoder> field) {
        return new OcoMessage(fields.andThen(field));
    }

    public OcoMessage stopLimit(final String price) {
        return with(pair -> pair.stopLimitPrice(d(price)));
    }

    public OcoMessage in(final TimeInForce timeInForce, final long expireTime) {
        return with(pair -> pair.timeInForce(timeInForce).expireTime(expireTime));
    }

    /** Sets bits of {@link OrderFlag}. */
    public OcoMessage flags(final int flags) {
        return with(pair -> pair.buffer()
                .putShort(
                        pair.offset() + NewOcoEncoder.flagsEncodingOffset(), (short) flags, NewOcoEncoder.BYTE_ORDER));
    }

    public OcoMessage preventing(final SelfTradePrevention prevention) {
        return with(pair -> pair.selfTradePrevention(prevention));
    }

    public OcoMessage ids(final String limitId, final String stopId) {
        return with(pair -> pair.clientOrderId(limitId).stopClientOrderId(stopId));
    }

    @Override
    public byte[] apply(final Commands commands) {
        fields.accept(commands.next().newOco());
        return commands.message();
    }
}
