package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A request encoded as an SBE command. The session sets the account, actor, connection and validUntil fields.
 *
 * @param buffer holds the command at offset 0.
 * @param length the encoded length in bytes.
 */
record BinaryCommand(UnsafeBuffer buffer, int length) {
    private static final int HEX = 16;

    static BinaryCommand of(final RecordedRequest request) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandRules.MAX_FIXED_LENGTH]);
        final CommandEncoder command = new CommandEncoder(buffer, 0)
                .requestId(
                        Long.parseUnsignedLong(request.requestId().substring(0, HEX), HEX),
                        Long.parseUnsignedLong(request.requestId().substring(HEX), HEX));
        switch (request.kind()) {
            case NEW ->
                command.newOrder()
                        .instrumentId(LoadMarket.of(request.symbol()).instrumentId())
                        .side(Side.valueOf(upper(request.side())))
                        .orderType(OrderType.valueOf(upper(request.type())))
                        .timeInForce(TimeInForce.valueOf(request.timeInForce()))
                        .price(request.price())
                        .quantity(request.quantity())
                        .clientOrderId(request.clientOrderId());
            case CANCEL -> command.cancelOrder().orderId(request.orderId()).clientOrderId(request.clientOrderId());
            case AMEND ->
                command.amendOrder()
                        .orderId(request.orderId())
                        .newPrice(request.price())
                        .newQuantity(request.quantity());
            default -> throw new IllegalArgumentException(request.kind() + " is not a command");
        }
        return new BinaryCommand(buffer, command.length());
    }

    private static String upper(final String word) {
        return word.toUpperCase(java.util.Locale.ROOT);
    }
}
