package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Buys over the binary port. {@link BinaryClient} fails over and resends by itself. */
final class BinaryOrderActivity implements Activity {
    static final String NAME = "binary";

    /** A dead host is noticed after three intervals. */
    private static final int TRADING_HEARTBEAT_MS = 300;

    private static final int TRADING_CONNECT_TIMEOUT_MS = 700;
    private static final long MIN_BACK_OFF_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_BACK_OFF_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int IDLE_HEARTBEAT_MS = 3_000;
    private static final long COMMAND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);

    private final Expectations orders = new Expectations();
    private final Customer buyer;
    private final BinaryClient trading;
    /** Counts dropped sessions. The trading session cannot, because it also leaves a gateway that is merely slow. */
    private final BinaryClient idle;

    /**
     * The result of a command.
     *
     * @param reason the cluster's reason, which is NONE for an accepted command; null without an outcome.
     * @param failure null if the command has an outcome.
     */
    private record Result(RejectReason reason, BinaryFailure failure, RejectCode code) {}

    BinaryOrderActivity(final Customer buyer, final GatewayAddress gateway, final SSLContext tls) {
        this.buyer = buyer;
        trading = BinaryClient.launch(context(gateway, tls)
                .heartbeatIntervalMs(TRADING_HEARTBEAT_MS)
                .connectTimeoutMs(TRADING_CONNECT_TIMEOUT_MS)
                .backOff(MIN_BACK_OFF_NS, MAX_BACK_OFF_NS));
        idle = BinaryClient.launch(context(gateway, tls).heartbeatIntervalMs(IDLE_HEARTBEAT_MS));
    }

    @Override
    public void perform(final String id) throws IOException {
        final CommandEncoder command = new CommandEncoder();
        command.newRequestId()
                .newOrder()
                .instrumentId(Offer.INSTRUMENT_ID)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(Decimal8.parse(Offer.PRICE))
                .quantity(Decimal8.parse(Offer.QUANTITY))
                .clientOrderId(id);
        orders.onSent(id);
        final Result result = execute(trading, command);
        if (result.reason() == RejectReason.NONE) {
            orders.onAcknowledged(id);
            return;
        }
        if (result.failure() != BinaryFailure.IN_DOUBT) {
            orders.onRefused(id);
        }
        throw new IOException(result + " " + trading.status().problem());
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        final List<JsonNode> filled = Customer.withStatus(buyer.orders(NAME), "filled");
        verdict.check(
                "binary: each acknowledged order has traded once",
                orders.violations(Customer.column(filled, "client_order_id")));
    }

    /** Returns the idle session's logons, after a round trip that reveals a connection which was lost unnoticed. */
    int logons() throws IOException {
        final CommandEncoder command = new CommandEncoder();
        command.newRequestId().cancelOrder().clientOrderId("none");
        execute(idle, command);
        if (!idle.status().loggedOn()) {
            throw new IOException(
                    "the idle binary session is down: " + idle.status().problem());
        }
        return idle.status().logons();
    }

    private BinaryClientContext context(final GatewayAddress gateway, final SSLContext tls) {
        return new BinaryClientContext()
                .gateways(List.of(gateway))
                .tls(tls)
                .apiKey(
                        Long.parseUnsignedLong(buyer.key().id()),
                        HexFormat.of().parseHex(buyer.key().secret()));
    }

    private static Result execute(final BinaryClient client, final CommandEncoder command) {
        final CompletableFuture<Result> result = new CompletableFuture<>();
        final boolean isSubmitted = client.submit(command, COMMAND_TIMEOUT_NS, new BinaryOutcomeListener() {
            @Override
            public void onOutcome(final CommandOutcomeDecoder outcome) {
                result.complete(new Result(outcome.rejectReason(), null, null));
            }

            @Override
            public void onFailure(final BinaryFailure failure, final RejectCode code) {
                result.complete(new Result(null, failure, code));
            }
        });
        return isSubmitted ? result.join() : new Result(null, BinaryFailure.NO_EFFECT, RejectCode.WINDOW_FULL);
    }
}
