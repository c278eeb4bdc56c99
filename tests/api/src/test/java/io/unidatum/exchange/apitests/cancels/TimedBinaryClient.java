package io.unidatum.exchange.apitests.cancels;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** A session of the binary port. Its validUntil is the sum of a request's time and window. */
final class TimedBinaryClient implements TimedClient {
    private final Market market;
    private final RawBinaryClient client;

    TimedBinaryClient(final int port, final Market market, final long account) throws IOException {
        this.market = market;
        client = new RawBinaryClient(port);
        assertThat(client.write(client.logon(0, null, account)).next().templateId())
                .isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
    }

    @Override
    public void place(final Cancel target, final long timeMs, final long windowMs) {
        final CommandOutcomeDecoder outcome;
        if (target == Cancel.EMPTY_QUOTE) {
            final CommandEncoder command = command(timeMs + windowMs);
            quote(command).quotesCount(1).next().side(Side.BUY).price(5 * ONE).quantity(ONE);
            outcome = call(command);
        } else {
            final UnsafeBuffer order = BinaryTrader.order(market.instrumentId(), Side.BUY, 5 * ONE, market.orderName());
            new NewOrderEncoder()
                    .wrap(order, MessageHeaderEncoder.ENCODED_LENGTH)
                    .header()
                    .validUntil(TimeUnit.MILLISECONDS.toNanos(timeMs + windowMs));
            outcome = client.write(RawBinaryClient.framed(order, order.capacity()))
                    .outcome();
        }
        assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
    }

    @Override
    public Answer cancel(final Cancel cancel, final long timeMs, final long windowMs) {
        final CommandEncoder command = command(timeMs + windowMs);
        switch (cancel) {
            case BY_CLIENT_ID -> command.cancelOrder().clientOrderId(market.orderName());
            case MASS -> command.massCancel().side(Side.NULL_VAL);
            default -> quote(command).quotesCount(0);
        }
        final CommandOutcomeDecoder outcome = call(command);
        return new Answer(
                outcome.rejectReason() == RejectReason.EXPIRED_COMMAND
                        && (cancel != Cancel.MASS || outcome.leavesQuantity() == 1),
                outcome.rejectReason() + ", leaves " + outcome.leavesQuantity());
    }

    private static CommandEncoder command(final long deadlineMs) {
        return new CommandEncoder().newRequestId().validUntil(TimeUnit.MILLISECONDS.toNanos(deadlineMs));
    }

    private MassQuoteEncoder quote(final CommandEncoder command) {
        return command.massQuote()
                .instrumentId(market.instrumentId())
                .selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    private CommandOutcomeDecoder call(final CommandEncoder command) {
        final UnsafeBuffer message = new UnsafeBuffer(command.buffer(), 0, command.length());
        return client.write(RawBinaryClient.framed(message, command.length())).outcome();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
