package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.fix.FixClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecType;
import quickfix.field.Side;

/**
 * Two FIX sessions that trade back and forth at one price, like the REST clients. Every second order trades, and
 * neither account runs out of funds. A request completes when the order is reported as new.
 */
final class FixPair extends Load.Line implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final long run = System.nanoTime();
    private final FixClient one;
    private final FixClient other;
    private int placed;
    private String orderId = "";

    /** The first message about the current order, or null until it arrives. */
    private Message response;

    /** Logs two accounts on. */
    FixPair(final int port, final ApiKey oneKey, final ApiKey otherKey) throws IOException {
        super(1);
        final InetSocketAddress gateway = new InetSocketAddress("127.0.0.1", port);
        one = FixClient.ofLoad(oneKey, this::onMessage);
        other = FixClient.ofLoad(otherKey, this::onMessage);
        one.logOn(gateway);
        other.logOn(gateway);
    }

    @Override
    protected boolean send() {
        thread.execute(this::place);
        return true;
    }

    private void place() {
        final int step = placed++ % 4;
        final FixClient client = step == 0 || step == 3 ? one : other;
        orderId = run + "-" + placed;
        response = null;
        try {
            client.send(FixClient.limitOrder(orderId, "DECUSD", step % 2 == 0 ? Side.SELL : Side.BUY, "1", "100"));
            client.readUntil(() -> response != null);
            answered(FixClient.field(response, ExecType.FIELD).equals(String.valueOf(ExecType.NEW)));
        } catch (final IOException ex) {
            failed();
        }
    }

    private void onMessage(final Message message) {
        if (response == null && FixClient.field(message, ClOrdID.FIELD).equals(orderId)) {
            response = message;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        one.close();
        other.close();
    }
}
