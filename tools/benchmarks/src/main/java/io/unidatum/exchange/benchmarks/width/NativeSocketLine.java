package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.path.AccountKeys;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.regex.Pattern;

/** An authenticated WebSocket of the native API. Two requests repeat the steps that open it. Not thread safe. */
final class NativeSocketLine implements Line {
    private static final String CONNECT = "connect";
    private static final String AUTHENTICATE = "authenticate";

    private final HttpClient http;
    private final URI uri;
    private final ApiKey key;
    private SocketLine socket;
    private String welcome;

    NativeSocketLine(final HttpClient http, final URI uri, final ApiKey key) throws IOException, InterruptedException {
        this.http = http;
        this.uri = uri;
        this.key = key;
        connect(Pattern.compile("\"welcome\""));
        authenticate(false, Pattern.compile("\"authenticated\""));
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        if (request.equals(CONNECT)) {
            socket.close();
            return connect(last);
        }

        return request.startsWith(AUTHENTICATE)
                ? authenticate(request.endsWith("cancel-on-disconnect"), last)
                : socket.call(request, last);
    }

    @Override
    public void close() {
        socket.close();
    }

    private Reply connect(final Pattern last) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        socket = SocketLine.connect(http, uri);
        final Reply reply = socket.await(last, startNs);
        welcome = reply.text();

        return reply;
    }

    private Reply authenticate(final boolean cancelsOnDisconnect, final Pattern last)
            throws IOException, InterruptedException {
        return socket.call(
                AccountKeys.authentication(welcome, key)
                        .put("cancel_on_disconnect", cancelsOnDisconnect)
                        .encode(),
                last);
    }
}
