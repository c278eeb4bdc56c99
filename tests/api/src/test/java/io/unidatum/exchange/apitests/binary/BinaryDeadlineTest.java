package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests commands that reach the binary port after their validUntil, before and after version 12 is enabled. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class BinaryDeadlineTest {
    private static final long ACCOUNT = 1001;

    @Test
    void shouldExecuteLateCancelsAndSpareNewerOrdersOnceTheClusterCan() throws IOException {
        try (InProcessExchange exchange = new ExchangeBuilder()
                .encodingVersion(EncodingVersions.GROUPS)
                .fundedAccounts(1)
                .marketData(ctx -> {})
                .gateway(ctx -> {
                    Exchange.configure(ctx);
                    ctx.binary.port = 0;
                })
                .launch()) {
            new RestClient(exchange.gateway().restPort()).awaitReady();
            try (RawMaker maker = new RawMaker(exchange.gateway(), ACCOUNT, RawMaker.NO_EVENTS)) {
                final long orderId = place(maker, "first").orderId();
                assertThat(late(maker, 1, c -> c.amendOrder().orderId(orderId).newQuantity(2 * ONE))
                                .rejectReason())
                        .isEqualTo(RejectReason.EXPIRED_COMMAND);
                assertThat(late(maker, 1, c -> c.cancelOrder().orderId(Long.MAX_VALUE))
                                .rejectReason())
                        .as("a tombstone")
                        .isEqualTo(RejectReason.EXPIRED_COMMAND);
                assertThat(late(maker, 1, c -> c.cancelOrder().orderId(orderId)).rejectReason())
                        .isEqualTo(RejectReason.NONE);

                final long olderNs = place(maker, "older").time();
                exchange.awaitSeen(exchange.commit(TestCommands.setEncodingVersion(EncodingVersions.DEADLINES)));
                place(maker, "newer");
                final CommandOutcomeDecoder cancelled = late(maker, olderNs, CommandEncoder::massCancel);

                assertThat(cancelled.rejectReason()).isEqualTo(RejectReason.NONE);
                assertThat(cancelled.lastSequence()).isPositive().isEqualTo(cancelled.firstSequence());
                assertThat(cancelled.leavesQuantity()).as("spared").isOne();
                maker.accept(RawMaker.command(c -> c.cancelOrder().clientOrderId("newer")));
            }
        }
    }

    private static CommandOutcomeDecoder place(final RawMaker maker, final String clientOrderId) {
        return maker.accept(BinaryTrader.order(Side.BUY, 7 * ONE, clientOrderId));
    }

    private static CommandOutcomeDecoder late(
            final RawMaker maker, final long validUntil, final Consumer<CommandEncoder> encoding) {
        final UnsafeBuffer command = RawMaker.command(c -> encoding.accept(c.validUntil(validUntil)));
        return maker.send(command).next(new CommandOutcomeDecoder());
    }
}
