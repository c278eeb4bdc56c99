package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.GenesisEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Encodes commands into a buffer, each with a new 128-bit request id. The methods return the encoded length. */
final class CommandEncoders {
    static final PrincipalKey OPERATOR = new PrincipalKey(1, 2, 3, 4);
    static final PrincipalKey GATEWAY = new PrincipalKey(5, 6, 7, 8);
    private static final int CLIENT_ID_LENGTH = 20;

    private final CommandEncoder commands = new CommandEncoder();
    private final RandomNumbers requestIds;

    CommandEncoders(final long seed) {
        requestIds = new RandomNumbers(seed);
    }

    int newOrder(
            final MutableDirectBuffer buffer,
            final int offset,
            final long account,
            final long validUntil,
            final long instrument,
            final Side side,
            final TimeInForce timeInForce,
            final long price,
            final long quantity,
            final long clientNumber) {
        final NewOrderEncoder order = next(buffer, offset, account, validUntil).newOrder();
        order.instrumentId(instrument)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(price)
                .quantity(quantity);
        clientId(buffer, order.offset() + NewOrderEncoder.clientOrderIdEncodingOffset(), clientNumber);
        return commands.length();
    }

    /** Encodes a cancel. If {@code orderId} is 0, the order is identified by its client order id. */
    int cancel(
            final MutableDirectBuffer buffer,
            final int offset,
            final long account,
            final long validUntil,
            final long orderId,
            final long clientNumber) {
        final CancelOrderEncoder order =
                next(buffer, offset, account, validUntil).cancelOrder();
        order.orderId(orderId);
        if (orderId == 0) {
            clientId(buffer, order.offset() + CancelOrderEncoder.clientOrderIdEncodingOffset(), clientNumber);
        }
        return commands.length();
    }

    /** Encodes an amendment. If {@code orderId} is 0, the order is identified by its client order id. */
    int amend(
            final MutableDirectBuffer buffer,
            final int offset,
            final long account,
            final long validUntil,
            final long orderId,
            final long clientNumber,
            final long newPrice,
            final long newQuantity) {
        final AmendOrderEncoder order =
                next(buffer, offset, account, validUntil).amendOrder();
        order.orderId(orderId).newPrice(newPrice).newQuantity(newQuantity);
        if (orderId == 0) {
            clientId(buffer, order.offset() + AmendOrderEncoder.clientOrderIdEncodingOffset(), clientNumber);
        }
        return commands.length();
    }

    int genesis(final MutableDirectBuffer buffer, final long validUntil) {
        final GenesisEncoder encoder = next(buffer, 0, 0, validUntil).genesis();
        encoder.clusterName("bench").makerRate(1000).takerRate(2000);
        encoder.operatorKey()
                .w0(OPERATOR.w0())
                .w1(OPERATOR.w1())
                .w2(OPERATOR.w2())
                .w3(OPERATOR.w3());
        return commands.length();
    }

    int gateway(final MutableDirectBuffer buffer, final long validUntil) {
        final SetPrincipalEncoder encoder = next(buffer, 0, 0, validUntil).setPrincipal();
        encoder.role(Role.GATEWAY).enabled(BooleanType.TRUE);
        encoder.publicKey().w0(GATEWAY.w0()).w1(GATEWAY.w1()).w2(GATEWAY.w2()).w3(GATEWAY.w3());
        return commands.length();
    }

    int encodingVersion(final MutableDirectBuffer buffer, final long validUntil, final int version) {
        next(buffer, 0, 0, validUntil).setEncodingVersion().encodingVersion(version);
        return commands.length();
    }

    int asset(final MutableDirectBuffer buffer, final long validUntil, final int id) {
        return asset(buffer, validUntil, id, "A" + id);
    }

    int asset(final MutableDirectBuffer buffer, final long validUntil, final int id, final String name) {
        next(buffer, 0, 0, validUntil).createAsset().assetId(id).name(name);
        return commands.length();
    }

    int instrument(
            final MutableDirectBuffer buffer,
            final long validUntil,
            final int id,
            final int base,
            final int quote,
            final long tick,
            final long lot) {
        next(buffer, 0, 0, validUntil)
                .createInstrument()
                .instrumentId(id)
                .symbol("A" + base + "/A" + quote)
                .baseAsset(base)
                .quoteAsset(quote)
                .tickSize(tick)
                .lotSize(lot)
                .maxOrderQuantity(1_000_000 * lot)
                .protectionBand(100_000);
        return commands.length();
    }

    int account(final MutableDirectBuffer buffer, final long validUntil, final long account) {
        next(buffer, 0, account, validUntil).createAccount().feeTier((short) 0);
        return commands.length();
    }

    int credit(
            final MutableDirectBuffer buffer,
            final long validUntil,
            final long account,
            final int asset,
            final long amount) {
        next(buffer, 0, account, validUntil)
                .adjustBalance()
                .assetId(asset)
                .amount(amount)
                .reason("bench");
        return commands.length();
    }

    private CommandEncoder next(
            final MutableDirectBuffer buffer, final int offset, final long account, final long validUntil) {
        return commands.wrap(buffer, offset)
                .requestId(requestIds.nextLong(), requestIds.nextLong())
                .account(account)
                .actor(account)
                .validUntil(validUntil);
    }

    /** Returns the number in the client order id at an offset. */
    static long clientNumber(final DirectBuffer buffer, final int offset) {
        return buffer.parseLongAscii(offset + Long.BYTES, CLIENT_ID_LENGTH - Long.BYTES);
    }

    private static void clientId(final MutableDirectBuffer buffer, final int offset, final long number) {
        buffer.putLong(offset, 0x2d72_6564_726f_2d63L, ByteOrder.LITTLE_ENDIAN);
        long rest = number;
        for (int i = CLIENT_ID_LENGTH - 1; i >= Long.BYTES; i--) {
            buffer.putByte(offset + i, (byte) ('0' + rest % 10));
            rest /= 10;
        }
    }
}
