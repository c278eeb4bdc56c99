package io.unidatum.exchange.apitests.released;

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
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.MassCancelEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetDeadManTimerEncoder;
import io.unidatum.exchange.sbe.session.AccountUpdateDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client program written for the first release of the binary port. It must keep compiling and working unchanged: if
 * it breaks, fix the product. Test new features with separate programs.
 */
public final class MarketMaker implements BinaryEventListener, AutoCloseable {
    private static final long ONE = 100_000_000L;
    private static final int BTC_USD = 2;
    private static final long PRICE = 7 * ONE;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BinaryClient.MAX_COMMAND_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Set<String> heard = new ConcurrentSkipListSet<>();
    private final BinaryClient client;

    /** Connects to the local binary port with a test account. */
    public MarketMaker(final int port, final long testAccount) {
        client = BinaryClient.launch(new BinaryClientContext()
                .gateways(List.of(new GatewayAddress("127.0.0.1", port)))
                .testAccount(testAccount)
                .eventsAfter(0)
                .cancelOnDisconnect(0, TimeUnit.SECONDS.toNanos(5))
                .heartbeatIntervalMs(1_000)
                .connectTimeoutMs(2_000)
                .backOff(TimeUnit.MILLISECONDS.toNanos(50), TimeUnit.SECONDS.toNanos(1))
                .windowSize(64)
                .name("market-maker")
                .eventListener(this));
    }

    /**
     * Runs {@link #trade()} and prints the result.
     *
     * @param args the port and a test account.
     * @throws InterruptedException if interrupted.
     */
    public static void main(final String[] args) throws InterruptedException {
        try (MarketMaker maker = new MarketMaker(Integer.parseInt(args[0]), Long.parseLong(args[1]))) {
            System.out.println(maker.trade());
        }
    }

    /**
     * Places, amends, quotes and cancels.
     *
     * @return the kinds of events that were received.
     * @throws InterruptedException if interrupted.
     */
    public Set<String> trade() throws InterruptedException {
        if (!client.awaitLoggedOn(30, TimeUnit.SECONDS)) {
            throw new IllegalStateException("not logged on: " + client.status().problem());
        }
        final long first = accepted(order(Side.BUY, OrderType.LIMIT, PRICE, "first"));
        accepted(amendment(first, PRICE - ONE));
        accepted(cancel(first));
        rejected(cancel(first), RejectReason.UNKNOWN_ORDER);
        accepted(quote());
        accepted(oco());
        accepted(timer(TimeUnit.MINUTES.toNanos(1)));
        accepted(timer(0));
        batch();
        accepted(massCancel());
        while (client.status().inFlight() > 0) {
            Thread.sleep(1);
        }
        return new TreeSet<>(heard);
    }

    private long accepted(final int length) throws InterruptedException {
        final Outcome outcome = new Outcome(1);
        if (!client.submit(buffer, 0, length, TimeUnit.SECONDS.toNanos(20), outcome)) {
            throw new IllegalStateException("the window is full");
        }
        return outcome.await(RejectReason.NONE);
    }

    private void rejected(final int length, final RejectReason reason) throws InterruptedException {
        final Outcome outcome = new Outcome(1);
        client.submit(buffer, 0, length, TimeUnit.SECONDS.toNanos(20), outcome);
        outcome.await(reason);
    }

    private void batch() throws InterruptedException {
        final UnsafeBuffer commands = new UnsafeBuffer(new byte[2 * BinaryClient.MAX_COMMAND_LENGTH]);
        int length = order(Side.BUY, OrderType.LIMIT, PRICE, "batch-1");
        commands.putBytes(0, buffer, 0, length);
        final int second = order(Side.SELL, OrderType.LIMIT, PRICE, "batch-2");
        commands.putBytes(length, buffer, 0, second);
        length += second;
        final Outcome both = new Outcome(2);
        client.submitBatch(commands, 0, length, TimeUnit.SECONDS.toNanos(20), new BinaryOutcomeListener[] {both, both});
        both.await(RejectReason.NONE);
    }

    private int order(final Side side, final OrderType type, final long price, final String clientOrderId) {
        final NewOrderEncoder order = new NewOrderEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(order.header());
        order.instrumentId(BTC_USD)
                .side(side)
                .orderType(type)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_OLDEST)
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
        return MessageHeaderEncoder.ENCODED_LENGTH + order.encodedLength();
    }

    private int amendment(final long orderId, final long price) {
        final AmendOrderEncoder amendment = new AmendOrderEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(amendment.header());
        amendment
                .orderId(orderId)
                .clientOrderId("")
                .newPrice(price)
                .newQuantity(0)
                .newStopPrice(0);
        return MessageHeaderEncoder.ENCODED_LENGTH + amendment.encodedLength();
    }

    private int cancel(final long orderId) {
        final CancelOrderEncoder cancel = new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(cancel.header());
        cancel.orderId(orderId).clientOrderId("");
        return MessageHeaderEncoder.ENCODED_LENGTH + cancel.encodedLength();
    }

    private int quote() {
        final MassQuoteEncoder quote = new MassQuoteEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(quote.header());
        quote.instrumentId(BTC_USD).selfTradePrevention(SelfTradePrevention.NULL_VAL);
        quote.flags().clear();
        quote.quotesCount(2)
                .next()
                .price(PRICE)
                .quantity(ONE)
                .side(Side.BUY)
                .next()
                .price(PRICE + ONE)
                .quantity(ONE)
                .side(Side.SELL);
        return MessageHeaderEncoder.ENCODED_LENGTH + quote.encodedLength();
    }

    private int oco() {
        final NewOcoEncoder oco = new NewOcoEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(oco.header());
        oco.instrumentId(BTC_USD)
                .side(Side.SELL)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                .quantity(ONE)
                .limitPrice(PRICE + 9 * ONE)
                .stopPrice(ONE)
                .stopLimitPrice(0)
                .expireTime(0)
                .clientOrderId("limit")
                .stopClientOrderId("stop");
        oco.flags().clear();
        return MessageHeaderEncoder.ENCODED_LENGTH + oco.encodedLength();
    }

    private int timer(final long timeoutNs) {
        final SetDeadManTimerEncoder timer = new SetDeadManTimerEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(timer.header());
        timer.timeoutNs(timeoutNs);
        return MessageHeaderEncoder.ENCODED_LENGTH + timer.encodedLength();
    }

    private int massCancel() {
        final MassCancelEncoder cancel = new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, header);
        stamp(cancel.header());
        cancel.instrumentId(0).side(Side.NULL_VAL);
        return MessageHeaderEncoder.ENCODED_LENGTH + cancel.encodedLength();
    }

    private void stamp(final CommandHeaderEncoder command) {
        command.requestIdHigh(ThreadLocalRandom.current().nextLong())
                .requestIdLow(ThreadLocalRandom.current().nextLong())
                .account(0)
                .actor(0)
                .connectionId(0)
                .validUntil(client.clusterTimeNs() + TimeUnit.SECONDS.toNanos(20));
    }

    @Override
    public void onLoggedOn(final GatewayAddress gateway, final LogonAcceptedDecoder accepted) {
        heard.add("logon resumed=" + (accepted.resumed() == BooleanType.TRUE));
    }

    @Override
    public void onEventsStart(final StreamKind kind, final long sequence) {
        heard.add("start " + kind);
    }

    @Override
    public void onOrder(final OrderUpdateDecoder order) {
        heard.add("order " + order.status());
    }

    @Override
    public void onFill(final FillDecoder fill) {
        heard.add("fill " + fill.role());
    }

    @Override
    public void onBalance(final BalanceUpdateDecoder balance) {
        heard.add("balance");
    }

    @Override
    public void onAccount(final AccountUpdateDecoder account) {
        heard.add("account");
    }

    @Override
    public void close() {
        client.close();
    }

    private static final class Outcome implements BinaryOutcomeListener {
        private final CountDownLatch answers;
        private final AtomicReference<String> failure = new AtomicReference<>();
        private volatile RejectReason reason;
        private volatile long orderId;

        Outcome(final int count) {
            answers = new CountDownLatch(count);
        }

        long await(final RejectReason expected) throws InterruptedException {
            if (!answers.await(30, TimeUnit.SECONDS) || failure.get() != null || reason != expected) {
                throw new IllegalStateException("expected " + expected + ", was " + reason + ", " + failure);
            }
            return orderId;
        }

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            reason = outcome.rejectReason();
            orderId = outcome.orderStatus() == OrderStatus.REJECTED ? 0 : outcome.orderId();
            answers.countDown();
        }

        @Override
        public void onFailure(final BinaryFailure kind, final RejectCode code) {
            failure.set(kind + " " + code);
            answers.countDown();
        }
    }
}
