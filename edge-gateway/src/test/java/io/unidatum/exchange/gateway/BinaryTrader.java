package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryEventListener;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.ProtectionUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.sbe.session.TransferUpdateDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** A binary test client that records the events it receives. */
public final class BinaryTrader implements BinaryEventListener, AutoCloseable {
    public static final long ONE = 100_000_000L;

    public final List<String> heard = new CopyOnWriteArrayList<>();

    public volatile String lastRejectText;
    public volatile LogoutReason lastLogout;

    private final BinaryClient client;

    /**
     * The result of a command.
     *
     * @param reason NONE if the command was accepted.
     * @param replayed whether the outcome is that of an earlier attempt.
     * @param lastSequence the sequence of the command's last event.
     * @param failure null if there is an outcome.
     * @param code the reject code, if the gateway rejected the command.
     */
    public record Result(
            long account,
            RejectReason reason,
            OrderStatus status,
            long orderId,
            boolean replayed,
            long lastSequence,
            BinaryFailure failure,
            RejectCode code) {}

    public BinaryTrader(final BinaryClientContext ctx, final Integer... ports) {
        client = BinaryClient.launch(ctx.eventListener(this)
                .gateways(Arrays.stream(ports)
                        .map(port -> new GatewayAddress("localhost", port))
                        .toList()));
    }

    public BinaryTrader loggedOn() throws InterruptedException {
        if (!client.awaitLoggedOn(30, TimeUnit.SECONDS)) {
            throw new AssertionError("not logged on: " + client.status().problem());
        }
        return this;
    }

    public BinaryClient client() {
        return client;
    }

    /** Encodes a limit order for one unit of instrument 2, with a false account and actor. */
    public static UnsafeBuffer order(final Side side, final long price, final String clientOrderId) {
        return order(2, side, price, clientOrderId);
    }

    public static UnsafeBuffer order(final int instrumentId, final Side side, final long price, final String clientOrderId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final NewOrderEncoder order = new NewOrderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        stamp(order.header());
        order.instrumentId(instrumentId)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                .price(price)
                .quantity(ONE)
                .clientOrderId(clientOrderId)
                .stopPrice(0)
                .displayQuantity(0)
                .expireTime(0)
                .quoteAmount(0)
                .trailingOffset(0)
                .trailingRate(0);
        order.flags().clear();
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + order.encodedLength());
    }

    public static UnsafeBuffer cancel(final long orderId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final CancelOrderEncoder cancel =
                new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        stamp(cancel.header());
        cancel.orderId(orderId).clientOrderId("");
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + cancel.encodedLength());
    }

    public static void stamp(final CommandHeaderEncoder header) {
        header.requestIdHigh(ThreadLocalRandom.current().nextLong())
                .requestIdLow(ThreadLocalRandom.current().nextLong())
                .account(1012)
                .actor(77)
                .connectionId(88)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(20));
    }

    public CompletableFuture<Result> submit(final UnsafeBuffer command) {
        final Future outcome = new Future();
        if (!client.submit(command, 0, command.capacity(), TimeUnit.SECONDS.toNanos(24), outcome)) {
            throw new AssertionError("not taken");
        }
        return outcome.future;
    }

    public List<CompletableFuture<Result>> submitBatch(final UnsafeBuffer... commands) {
        final Future[] outcomes = new Future[commands.length];
        final UnsafeBuffer all = new UnsafeBuffer(new byte[commands.length * 256]);
        int length = 0;
        for (int i = 0; i < commands.length; i++) {
            outcomes[i] = new Future();
            all.putBytes(length, commands[i], 0, commands[i].capacity());
            length += commands[i].capacity();
        }
        if (!client.submitBatch(all, 0, length, TimeUnit.SECONDS.toNanos(24), outcomes)) {
            throw new AssertionError("not taken");
        }
        return Arrays.stream(outcomes).map(outcome -> outcome.future).toList();
    }

    public Result call(final UnsafeBuffer command) {
        return submit(command).join();
    }

    @Override
    public void onLoggedOut(final LogoutReason reason, final String text) {
        lastLogout = reason;
    }

    @Override
    public void onEventsStart(final StreamKind kind, final long sequence) {
        heard.add("start " + kind);
    }

    @Override
    public void onOrder(final OrderUpdateDecoder order) {
        heard.add("order " + order.orderId() + " " + order.status() + " " + order.cancelReason());
    }

    @Override
    public void onFill(final FillDecoder fill) {
        heard.add("fill " + fill.orderId() + " " + fill.role() + " " + fill.quantity());
    }

    @Override
    public void onTransfer(final TransferUpdateDecoder transfer) {
        heard.add("transfer " + transfer.transferId() + " " + transfer.amount());
    }

    @Override
    public void onProtection(final ProtectionUpdateDecoder protection) {
        heard.add("protection " + protection.quantity() + (protection.frozenUntil() == 0 ? "" : " frozen"));
    }

    @Override
    public void close() {
        client.close();
    }

    private final class Future implements BinaryOutcomeListener {
        private final CompletableFuture<Result> future = new CompletableFuture<>();

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            future.complete(new Result(
                    outcome.account(),
                    outcome.rejectReason(),
                    outcome.orderStatus(),
                    outcome.orderId(),
                    outcome.replayed() == BooleanType.TRUE,
                    outcome.lastSequence(),
                    null,
                    null));
        }

        @Override
        public void onReject(final BinaryFailure failure, final RejectCode code, final String text) {
            lastRejectText = text;
            BinaryOutcomeListener.super.onReject(failure, code, text);
        }

        @Override
        public void onFailure(final BinaryFailure failure, final RejectCode code) {
            future.complete(new Result(0, null, null, 0, false, 0, failure, code));
        }
    }
}
