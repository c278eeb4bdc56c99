package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A FIX session. */
final class FixRiskClient implements RiskClient {
    private static final AtomicInteger SESSIONS = new AtomicInteger();
    private static final int ORDERS = 10;

    private final RawFixClient client;

    FixRiskClient(final int port, final long account) {
        client = new RawFixClient(port, "RISK" + SESSIONS.incrementAndGet());
        assertThat(client.logOn(account)).contains("|35=A|");
    }

    @Override
    public void sendOrders(final boolean asQuotes) {
        for (int i = 0; i < ORDERS; i++) {
            client.send("35=D|", "11=order" + i + "|55=DECUSD|54=1|40=2|38=1|44=10|");
        }
    }

    @Override
    public CompletableFuture<String> send(final Command command) {
        if (command == Command.CANCEL) {
            client.send("35=F|", "11=command|55=DECUSD|41=target|");
        } else {
            client.send("35=q|", "11=command|530=7|");
        }
        return RiskClient.inBackground(this::readResult);
    }

    private String readResult() {
        String message = client.read();
        while (message != null && !message.contains("|11=command|")) {
            message = client.read();
        }
        return message != null && !message.contains("|25016=") ? ACCEPTED : String.valueOf(message);
    }

    @Override
    public void close() {
        client.close();
    }
}
