package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Context;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests commands that the binary port reads late: after their validUntil, or after their client has gone. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class BinaryDeadlineTest {
    private static final long ACCOUNT = 1001;
    private static final long MILLI = 1_000_000;

    @Test
    void shouldExecuteLateCancelsAndSpareNewerOrders() throws IOException {
        try (InProcessExchange exchange = launch()) {
            new RestClient(exchange.gateway().restPort()).awaitReady();
            try (RawMaker maker = new RawMaker(exchange.gateway(), ACCOUNT, RawMaker.NO_EVENTS)) {
                final long orderId = place(maker, "first").orderId();
                assertThat(late(maker, 1, c -> c.amendOrder().orderId(orderId).newQuantity(2 * ONE))
                                .rejectReason())
                        .isEqualTo(RejectReason.EXPIRED_COMMAND);
                assertThat(late(maker, 1, c -> c.cancelOrder().orderId(orderId)).rejectReason())
                        .isEqualTo(RejectReason.NONE);
            }

            try (RawMaker maker = new RawMaker(exchange.gateway(), ACCOUNT, RawMaker.NO_EVENTS);
                    RawMaker other = new RawMaker(exchange.gateway(), ACCOUNT, RawMaker.NO_EVENTS)) {
                final long olderNs = place(maker, "older").time();
                await().until(() -> System.currentTimeMillis() > olderNs / MILLI + 10);
                place(maker, "newer");
                final long validUntil = olderNs + 5 * MILLI - ProtocolLimits.MAX_WINDOW_NS;
                final CommandOutcomeDecoder cancelled = late(other, validUntil, CommandEncoder::massCancel);

                assertThat(cancelled.rejectReason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
                assertThat(cancelled.lastSequence()).isPositive().isEqualTo(cancelled.firstSequence());
                assertThat(cancelled.leavesQuantity()).as("spared").isOne();
                maker.accept(RawMaker.command(c -> c.cancelOrder().clientOrderId("newer")));
            }
        }
    }

    @Test
    void shouldExecuteTheCancelOfAClientThatHasGoneAlthoughAWriteFailsFirst() throws IOException {
        try (InProcessExchange exchange = launch()) {
            final RestClient rest = new RestClient(exchange.gateway().restPort()).as(ACCOUNT);
            rest.awaitReady();
            final CompletableFuture<Void> resumed = new CompletableFuture<>();
            try (RawMaker placer = new RawMaker(exchange.gateway(), ACCOUNT, RawMaker.NO_EVENTS);
                    RawMaker gone = new RawMaker(exchange.gateway(), ACCOUNT, 0)) {
                gone.events();
                final long otherId = place(placer, "other").orderId();
                final long orderId = place(placer, "waiting").orderId();
                stall(exchange.gateway().binaryLoop(), resumed);

                gone.send(RawMaker.command(c -> c.cancelOrder().orderId(orderId)))
                        .reset();
                // The loop writes the event of this cancel before it reads again.
                assertThat(rest.delete("/api/v1/orders/" + otherId).status()).isEqualTo(200);
                assertThat(openOrders(rest)).containsExactly("waiting");
            } finally {
                resumed.complete(null);
            }

            await().untilAsserted(() -> assertThat(openOrders(rest)).isEmpty());
        }
    }

    private static InProcessExchange launch() {
        return new ExchangeBuilder()
                .encodingVersion(EncodingVersions.MIN_SERVED)
                .fundedAccounts(1)
                .marketData(ctx -> {})
                .gateway(ctx -> {
                    Exchange.configure(ctx);
                    ctx.binary.port = 0;
                })
                .launch();
    }

    private static void stall(final Context loop, final CompletableFuture<Void> resumed) {
        final CompletableFuture<Void> stalled = new CompletableFuture<>();
        loop.runOnContext(done -> {
            stalled.complete(null);
            resumed.join();
        });
        stalled.join();
    }

    private static List<String> openOrders(final RestClient rest) {
        return rest.get("/api/v1/orders?status=open").json().findValuesAsText("client_order_id");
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
