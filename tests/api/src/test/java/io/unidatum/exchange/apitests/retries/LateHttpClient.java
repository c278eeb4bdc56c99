package io.unidatum.exchange.apitests.retries;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.driver.RestRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Writes to a socket, because an HTTP client would not tell when its request has left. */
final class LateHttpClient implements LateClient {
    static final String ORDER = RestClient.object(
            "'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':100,'client_order_id':'mine'");
    static final String SPOT_ORDER = SpotApiClient.limit("BUY", "1", "100", "&newClientOrderId=mine");

    private final LateRoute route;
    private final int port;
    private final long account;
    private Socket socket;

    LateHttpClient(final LateRoute route, final int port, final long account) {
        this.route = route;
        this.port = port;
        this.account = account;
    }

    @Override
    public void send(final Write write) throws IOException {
        final String now = Long.toString(System.currentTimeMillis());
        final long apiKey = RetryExchange.apiKeyOf(account);
        final RestRequest request =
                switch (route) {
                    case REST -> rest(write).signed(Long.toString(apiKey), RestClient.secretOf(apiKey, 1), now);
                    case REST_UNSIGNED -> rest(write).as(account).with("X-Client-Time", now);
                    case SPOT_REST -> spot(write, apiKey, now);
                    default -> rest(write).as(account);
                };
        final String body = request.text() == null ? "" : request.text();
        final String text = request.method() + " " + request.path() + " HTTP/1.1\r\n"
                + request.headers().stream()
                        .map(header -> header.name() + ": " + header.value() + "\r\n")
                        .collect(Collectors.joining())
                + "Host: localhost\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static RestRequest rest(final Write write) {
        return switch (write) {
            case CANCEL -> RestRequest.of("DELETE", "/api/v1/orders?client_order_id=" + RetryClient.TARGET, null);
            case MASS_CANCEL -> RestRequest.of("DELETE", "/api/v1/orders?all=true", null);
            default -> RestRequest.of("POST", "/api/v1/orders", ORDER).withIdempotencyKey("key");
        };
    }

    private static RestRequest spot(final Write write, final long apiKey, final String now) {
        final String query = spotQuery(write) + "&recvWindow=10000&timestamp=" + now;
        final String path = "/api/v3/" + (write == Write.MASS_CANCEL ? "openOrders?" : "order?") + query + "&signature="
                + SpotApiClient.signature(apiKey, query);
        return RestRequest.of(write == Write.FILLED_ORDER ? "POST" : "DELETE", path, null)
                .with("X-MBX-APIKEY", Long.toString(apiKey));
    }

    static String spotQuery(final Write write) {
        return switch (write) {
            case CANCEL -> "symbol=DECUSD&origClientOrderId=" + RetryClient.TARGET;
            case MASS_CANCEL -> "symbol=DECUSD";
            default -> SPOT_ORDER;
        };
    }

    @Override
    public String response() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
        }
    }
}
