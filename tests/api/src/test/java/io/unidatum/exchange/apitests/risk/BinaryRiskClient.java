package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** A session of the binary port, without the client library. */
final class BinaryRiskClient implements RiskClient {
    private static final long COMMAND_ID = BURST + 1;

    private final RawBinaryClient client;
    private final long account;

    BinaryRiskClient(final int port, final long account) throws IOException {
        this.account = account;
        client = new RawBinaryClient(port);
        client.write(client.logon(0, null, account));
        assertThat(client.next().templateId()).isNotEqualTo(RejectDecoder.TEMPLATE_ID);
    }

    @Override
    public void sendOrders(final boolean asQuotes) {
        for (int id = 1; id <= BURST; id++) {
            final UnsafeBuffer order = order(account, id, asQuotes);
            client.write(RawBinaryClient.framed(order, order.capacity()));
        }
    }

    @Override
    public CompletableFuture<String> send(final Command command) {
        final UnsafeBuffer message =
                command == Command.CANCEL_BATCH ? batchOf(command(account, command)) : command(account, command);
        client.write(RawBinaryClient.framed(message, message.capacity()));
        return RiskClient.inBackground(this::readResult);
    }

    private String readResult() {
        for (RawBinaryClient.Message message = client.next(); message != null; message = client.next()) {
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            if (message.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
                final CommandOutcomeDecoder outcome =
                        new CommandOutcomeDecoder().wrapAndApplyHeader(message.buffer(), 0, header);
                if (outcome.requestIdLow() == COMMAND_ID) {
                    return outcome.rejectReason() == RejectReason.NONE
                            ? ACCEPTED
                            : outcome.rejectReason().name();
                }
            } else if (message.templateId() == RejectDecoder.TEMPLATE_ID
                    && new RejectDecoder()
                                    .wrapAndApplyHeader(message.buffer(), 0, header)
                                    .requestIdLow()
                            == COMMAND_ID) {
                return RawBinaryClient.code(message).name();
            }
        }
        return "closed";
    }

    static UnsafeBuffer order(final long account, final long id, final boolean asQuote) {
        final CommandEncoder encoder = encoder(account, id);
        if (asQuote) {
            encoder.massQuote()
                    .instrumentId(ExchangeTestCluster.DEC_USD)
                    .quotesCount(1)
                    .next()
                    .side(Side.BUY)
                    .price(10 * BinaryTrader.ONE)
                    .quantity(BinaryTrader.ONE);
        } else {
            encoder.newOrder()
                    .instrumentId(ExchangeTestCluster.DEC_USD)
                    .side(Side.BUY)
                    .orderType(OrderType.LIMIT)
                    .timeInForce(TimeInForce.GTC)
                    .price(10 * BinaryTrader.ONE)
                    .quantity(BinaryTrader.ONE);
        }
        return encoded(encoder);
    }

    /** Encodes a command; of a batch, only its cancel. */
    static UnsafeBuffer command(final long account, final Command command) {
        final CommandEncoder encoder = encoder(account, COMMAND_ID);
        switch (command) {
            case MASS_CANCEL -> encoder.massCancel();
            case EMPTY_QUOTE ->
                encoder.massQuote().instrumentId(ExchangeTestCluster.DEC_USD).quotesCount(0);
            case KILL_SWITCH -> encoder.killSwitch().reason("test");
            case TIMER -> encoder.setDeadManTimer().timeoutNs(TimeUnit.HOURS.toNanos(1));
            default -> encoder.cancelOrder().clientOrderId("target");
        }
        return encoded(encoder);
    }

    private UnsafeBuffer batchOf(final UnsafeBuffer command) {
        final CommandEncoder batch = encoder(account, COMMAND_ID);
        batch.batch().count(1);
        batch.buffer().putBytes(batch.length(), command, 0, command.capacity());
        return new UnsafeBuffer(batch.buffer(), 0, batch.length() + command.capacity());
    }

    private static CommandEncoder encoder(final long account, final long id) {
        return new CommandEncoder(new UnsafeBuffer(new byte[1024]), 0)
                .requestId(account, id)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(25));
    }

    private static UnsafeBuffer encoded(final CommandEncoder encoder) {
        return new UnsafeBuffer(encoder.buffer(), 0, encoder.length());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
