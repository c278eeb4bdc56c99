package io.unidatum.exchange.apitests.cancels;

import static io.unidatum.exchange.apitests.fixtures.RestClient.object;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.driver.RestRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends signed requests over one socket, because an HTTP client would choose its connections itself. */
final class TimedHttpClient implements TimedClient {
    private final boolean isSpot;
    private final Market market;
    private final long apiKey;
    private final Socket socket;
    private final BufferedReader input;

    TimedHttpClient(final int port, final boolean isSpot, final Market market, final long apiKey) throws IOException {
        this.isSpot = isSpot;
        this.market = market;
        this.apiKey = apiKey;
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        input = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    static String order(final Market market) {
        return object("'symbol':'%s','side':'buy','type':'limit','quantity':1,'price':5,'client_order_id':'%s'"
                .formatted(market.symbol(), market.orderName()));
    }

    static String spotOrder(final Market market) {
        return SpotApiClient.limit(market.compactSymbol(), "BUY", "1", "5", "&newClientOrderId=" + market.orderName());
    }

    static String spotCancel(final Market market, final Cancel cancel) {
        return "symbol=" + market.compactSymbol()
                + (cancel == Cancel.MASS ? "" : "&origClientOrderId=" + market.orderName());
    }

    /** Judges an answer in JSON, of the native or the spot API. */
    static Answer answer(final boolean isSpot, final Cancel cancel, final String text) {
        if (isSpot) {
            return new Answer(text.contains("\"code\":-1021"), text);
        }
        final boolean hasCounts = text.contains("\"cancelled_orders\":0") && text.contains("\"spared_orders\":1");
        return new Answer(text.contains("\"STALE_TIMESTAMP\"") && (cancel != Cancel.MASS || hasCounts), text);
    }

    @Override
    public void place(final Cancel target, final long timeMs, final long windowMs) throws IOException {
        final String response;
        if (isSpot) {
            response = sendSpot("POST", "order", spotOrder(market), timeMs, windowMs);
        } else if (target == Cancel.EMPTY_QUOTE) {
            response = sendNative("PUT", "quotes/" + market.symbol(), object("'bids':[[5,1]],'asks':[]"), timeMs);
        } else {
            response = sendNative("POST", "orders", order(market), timeMs);
        }
        assertThat(response).startsWith("HTTP/1.1 20");
    }

    @Override
    public Answer cancel(final Cancel cancel, final long timeMs, final long windowMs) throws IOException {
        if (isSpot) {
            final String path = cancel == Cancel.MASS ? "openOrders" : "order";
            return answer(true, cancel, sendSpot("DELETE", path, spotCancel(market, cancel), timeMs, windowMs));
        }
        final String path =
                switch (cancel) {
                    case BY_CLIENT_ID -> "orders?client_order_id=" + market.orderName();
                    case MASS -> "orders?all=true";
                    case EMPTY_QUOTE -> "quotes/" + market.symbol();
                };
        return answer(false, cancel, sendNative("DELETE", path, null, timeMs));
    }

    private String sendNative(final String method, final String path, final String body, final long timeMs)
            throws IOException {
        return send(RestRequest.of(method, "/api/v1/" + path, body)
                .withIdempotencyKey(UUID.randomUUID().toString())
                .signed(Long.toString(apiKey), RestClient.secretOf(apiKey, 1), Long.toString(timeMs)));
    }

    private String sendSpot(
            final String method, final String path, final String parameters, final long timeMs, final long windowMs)
            throws IOException {
        final String query = parameters + "&recvWindow=" + windowMs + "&timestamp=" + timeMs;
        final String target = "/api/v3/" + path + "?" + query + "&signature=" + SpotApiClient.signature(apiKey, query);
        return send(RestRequest.of(method, target, null).with("X-MBX-APIKEY", Long.toString(apiKey)));
    }

    /** Returns the status line and the body. */
    private String send(final RestRequest request) throws IOException {
        final String body = request.text() == null ? "" : request.text();
        final String text = request.method() + " " + request.path() + " HTTP/1.1\r\n"
                + request.headers().stream()
                        .map(header -> header.name() + ": " + header.value() + "\r\n")
                        .collect(Collectors.joining())
                + "Host: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(text.getBytes(US_ASCII));

        final StringBuilder response = new StringBuilder(input.readLine()).append(' ');
        int length = 0;
        for (String line = input.readLine(); !line.isEmpty(); line = input.readLine()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(line.substring(line.indexOf(':') + 1).strip());
            }
        }
        for (int i = 0; i < length; i++) {
            response.append((char) input.read());
        }
        return response.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
