package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.path.AccountKeys;
import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.agrona.ExpandableArrayBuffer;

/**
 * A session on the binary port, through the Java client. A request is the name of a command or a query, and perhaps a
 * client order id. The orders are in the busiest market, and do not trade. Not thread safe.
 */
final class BinaryLine implements Line {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int MARKET = ShapedExchange.BUSIEST_MARKET;
    private static final long ASK = 105 * Decimal8.ONE;
    private static final long STOP = 95 * Decimal8.ONE;
    private static final long LOT = ShapedExchange.LOT;

    /** The orders of a batch, and the levels of a mass quote. */
    private static final int ORDERS = 20;

    private final BinaryClient client;

    BinaryLine(final int port, final ApiKey key) throws IOException, InterruptedException {
        client = BinaryClient.launch(AccountKeys.binaryLogon(port, key));
        if (!client.awaitLoggedOn(TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
            client.close();
            throw new IOException("no binary session: " + client.status());
        }
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        final String[] words = request.split(" ");
        final String orderId = words.length == 1 ? "" : words[1];
        final BinaryReply reply = new BinaryReply(words[0].equals("Batch") ? ORDERS : 1);

        final boolean isSent =
                switch (words[0]) {
                    case "QueryOrder" -> client.queryOrder(orderId, TIMEOUT_NS, reply);
                    case "QueryOpenOrders" -> client.queryOpenOrders(TIMEOUT_NS, reply);
                    case "QueryBalances" -> client.queryBalances(TIMEOUT_NS, reply);
                    case "QueryReferenceData" -> client.queryReferenceData(TIMEOUT_NS, reply);
                    case "Batch" -> submitBatch(reply);
                    default -> client.submit(command(words[0], orderId), TIMEOUT_NS, reply);
                };
        if (!isSent) {
            throw new IOException("the client has not sent the request: " + client.status());
        }

        return reply.await();
    }

    @Override
    public void close() {
        client.close();
    }

    private boolean submitBatch(final BinaryReply reply) {
        final ExpandableArrayBuffer commands = new ExpandableArrayBuffer();
        int length = 0;
        for (int i = 0; i < ORDERS; i++) {
            final CommandEncoder order = command("NewOrder", "");
            commands.putBytes(length, order.buffer(), order.offset(), order.length());
            length += order.length();
        }

        final BinaryOutcomeListener[] listeners = new BinaryOutcomeListener[ORDERS];
        Arrays.fill(listeners, reply);

        return client.submitBatch(commands, 0, length, TIMEOUT_NS, listeners);
    }

    private static CommandEncoder command(final String name, final String orderId) {
        final CommandEncoder command = new CommandEncoder().newRequestId();
        switch (name) {
            case "NewOrder" ->
                command.newOrder()
                        .instrumentId(MARKET)
                        .side(Side.SELL)
                        .orderType(OrderType.LIMIT)
                        .timeInForce(TimeInForce.GTC)
                        .price(ASK)
                        .quantity(2 * LOT)
                        .clientOrderId(orderId);
            case "AmendOrder" -> command.amendOrder().clientOrderId(orderId).newQuantity(LOT);
            case "CancelOrder" -> command.cancelOrder().clientOrderId(orderId);
            case "NewOco" ->
                command.newOco()
                        .instrumentId(MARKET)
                        .side(Side.SELL)
                        .timeInForce(TimeInForce.GTC)
                        .quantity(LOT)
                        .limitPrice(ASK)
                        .stopPrice(STOP);
            case "MassCancel" -> command.massCancel().instrumentId(MARKET).side(Side.SELL);
            case "MassQuote" -> quote(command, ORDERS);
            case "EmptyMassQuote" -> quote(command, 0);
            case "SetDeadManTimer" -> command.setDeadManTimer().timeoutNs(0);
            default -> throw new IllegalArgumentException("there is no binary request " + name);
        }

        return command;
    }

    private static void quote(final CommandEncoder command, final int levels) {
        final MassQuoteEncoder.QuotesEncoder quotes =
                command.massQuote().instrumentId(MARKET).quotesCount(levels);
        for (int level = 0; level < levels; level++) {
            quotes.next()
                    .side(Side.SELL)
                    .price(ASK + level * ShapedExchange.TICK)
                    .quantity(LOT);
        }
    }
}
