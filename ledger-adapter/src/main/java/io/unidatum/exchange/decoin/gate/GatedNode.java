package io.unidatum.exchange.decoin.gate;

import io.unidatum.exchange.decoin.node.NodeResponses;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The gate's blocking client for the node. It never retries. Thread safe. */
final class GatedNode {
    private static final String JSON = "application/json";
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    private final String url;
    private final BoundedHttpClient http;
    private volatile boolean isReachable;

    GatedNode(final URI url, final long timeoutMs) {
        this.url = url.toString();
        http = new BoundedHttpClient(Duration.ofMillis(timeoutMs), MAX_RESPONSE_BYTES);
    }

    /** Whether the node has passed the last {@link #probe}, and has responded to all requests since. */
    boolean isReachable() {
        return isReachable;
    }

    /** Checks the node's liveness. A proxy responds even if the node does not, so only 200 counts. */
    void probe() {
        try {
            isReachable = get("/health").status() == 200;
        } catch (final IOException ex) {
            isReachable = false;
        }
    }

    /**
     * Posts a transfer.
     *
     * @throws ConnectException if the node has certainly not seen it.
     * @throws IOException if it may have arrived.
     */
    GateResponse post(final PostedTransfer transfer) throws IOException {
        return send(HttpCall.post(url + "/transaction", transfer.body()).header("Content-Type", JSON));
    }

    /** Whether the node has a transfer, pending or in a block. */
    boolean knows(final String id) throws IOException {
        final GateResponse response = get("/transaction/" + id);
        final int status = response.status();
        if (status != 200 && !NodeResponses.isNotFound(status, new String(response.body(), StandardCharsets.UTF_8))) {
            throw new IOException("the node returned " + status + " for a transfer lookup");
        }
        return status == 200;
    }

    GateResponse get(final String pathAndQuery) throws IOException {
        return send(HttpCall.get(url + pathAndQuery));
    }

    private GateResponse send(final HttpCall request) throws IOException {
        try {
            final HttpReply<byte[]> response = http.sendForBytes(request);
            return GateResponse.ofNode(
                    response.statusCode(), response.header("Content-Type").orElse(JSON), response.body());
        } catch (final IOException ex) {
            isReachable = false;
            throw ex;
        }
    }
}
