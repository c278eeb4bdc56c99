package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A FIX session. */
final class FixRiskClient implements RiskClient {
    private static final AtomicInteger SESSIONS = new AtomicInteger();
    private static final int ORDERS = 10;
    private static final int MESSAGES_PER_SECOND = 10_000;

    private final RawFixClient client;
    private volatile boolean isAtLimit;

    FixRiskClient(final int port, final long account) {
        client = new RawFixClient(port, "RISK" + SESSIONS.incrementAndGet());
        assertThat(client.logOn(account)).contains("|35=A|");
    }

    /** The gateway's clock is frozen, so all heartbeats fall within one rate limit interval. */
    @Override
    public void approachOwnLimit() {
        final StringBuilder heartbeats = new StringBuilder();
        for (int i = ORDERS; i < MESSAGES_PER_SECOND; i++) {
            heartbeats.append(client.frame("35=0|", ""));
        }
        client.sendText(heartbeats.toString());
        isAtLimit = true;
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
            assertThat(message).as("a Logout").doesNotContain("|35=5|");
            message = client.read();
        }
        if (isAtLimit) {
            client.send("35=0|", "");
            assertThat(client.read("5")).as("the answer to one message more").contains("messages a second");
        }
        return message != null && !message.contains("|25016=") ? ACCEPTED : String.valueOf(message);
    }

    @Override
    public void close() {
        client.close();
    }
}
