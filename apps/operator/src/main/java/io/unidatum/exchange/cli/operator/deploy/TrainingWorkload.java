package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** A training workload in which two test accounts trade over REST while a WebSocket client receives the trades. */
final class TrainingWorkload implements WebSocket.Listener {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_MS = 100;
    private static final int CREATED = 201;
    private static final int CONNECTIONS = 48;
    private static final int READ_BUFFER_BYTES = 16 * 1024;
    private static final int MAX_RESPONSE_BYTES = 1024 * 1024;
    private static final String TRADES = "{\"type\":\"subscribe\",\"channel\":\"trades\",\"symbol\":\"DEC/USD\"}";
    private static final String ORDER =
            "{\"symbol\":\"DEC/USD\",\"side\":\"%s\",\"type\":\"limit\",\"quantity\":1,\"price\":100}";

    private final BoundedHttpClient client = new BoundedHttpClient(TIMEOUT, MAX_RESPONSE_BYTES);
    private final CountDownLatch messages = new CountDownLatch(4);
    private final String rest;

    TrainingWorkload(final String rest) {
        this.rest = rest;
    }

    /**
     * Executes one trade.
     *
     * @throws IOException if the gateway does not respond.
     */
    void make(final long deadlineNs) throws IOException, InterruptedException {
        while (order(1001, "sell") != CREATED) {
            if (System.nanoTime() > deadlineNs) {
                throw new IOException("the gateway at " + rest + " accepts no order");
            }
            Thread.sleep(RETRY_MS);
        }
        final WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .connectTimeout(TIMEOUT)
                .buildAsync(URI.create("ws://" + rest + "/api/v1/websocket"), this)
                .join();
        socket.sendText(TRADES, true).join();
        socket.sendText(TRADES.replace("trades", "orderbook"), true).join();
        order(1002, "buy");
        for (final String path : new String[] {"orders", "account/balance", "market/DEC-USD/orderbook"}) {
            send(HttpCall.get(url(path)), 1002);
        }
        // Wait for the welcome, the subscription messages and the trade. A timeout is harmless.
        messages.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        socket.abort();
    }

    /**
     * Keeps trading for the given time, so that the JVM can profile the hot code. It uses plain sockets, because an
     * HTTP client would consume half of the CPU.
     */
    void repeat(final Duration time) throws IOException {
        final URI address = URI.create("http://" + rest);
        final List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                sockets.add(new Socket(address.getHost(), address.getPort()));
                sockets.get(i).setSoTimeout((int) TIMEOUT.toMillis());
            }
            final byte[] response = new byte[READ_BUFFER_BYTES];
            final long endNs = System.nanoTime() + time.toNanos();
            for (int round = 0; System.nanoTime() - endNs < 0; round++) {
                // The two accounts of each pair alternate as buyer and seller, so neither runs out of funds.
                final String order = ORDER.formatted(round % 2 == 0 ? "sell" : "buy");
                for (int i = 0; i < CONNECTIONS; i++) {
                    final String request = "POST /api/v1/orders HTTP/1.1\r\nHost: " + rest + "\r\nX-Test-Account: "
                            + (1001 + 2 * i + (round + 1) / 2 % 2)
                            + "\r\nContent-Type: application/json\r\nContent-Length: " + order.length() + "\r\n\r\n";
                    sockets.get(i).getOutputStream().write((request + order).getBytes(StandardCharsets.US_ASCII));
                }
                for (final Socket socket : sockets) {
                    socket.getInputStream().read(response);
                }
            }
        } finally {
            CloseHelper.quietCloseAll(sockets);
        }
    }

    @Override
    public CompletionStage<?> onText(final WebSocket socket, final CharSequence data, final boolean isLast) {
        messages.countDown();
        return WebSocket.Listener.super.onText(socket, data, isLast);
    }

    private int order(final int account, final String side) throws IOException {
        return send(HttpCall.postJson(url("orders"), ORDER.formatted(side)), account);
    }

    private int send(final HttpCall request, final int account) throws IOException {
        return client.send(request.header("X-Test-Account", Integer.toString(account)))
                .statusCode();
    }

    private String url(final String path) {
        return "http://" + rest + "/api/v1/" + path;
    }
}
