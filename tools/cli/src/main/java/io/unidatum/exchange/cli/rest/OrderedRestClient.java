package io.unidatum.exchange.cli.rest;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Pipelines requests on a single HTTP/2 connection without waiting for responses. The gateway reads them, and forwards
 * them to the cluster, in the order of the calls. Thread safe.
 */
public final class OrderedRestClient implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 5_000;

    private final Vertx vertx;
    private final HttpClientAgent client;
    private final HttpClientConnection connection;
    // Accessed only on the event loop.
    private Future<Void> lastSent = Future.succeededFuture();

    private OrderedRestClient(final Vertx vertx, final HttpClientAgent client, final HttpClientConnection connection) {
        this.vertx = vertx;
        this.client = client;
        this.connection = connection;
    }

    /**
     * Connects to the gateway.
     *
     * @throws UserError if the gateway cannot be reached.
     */
    public static OrderedRestClient connect(final String host, final int port) {
        final Vertx vertx = RestClient.newVertx();
        final HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setConnectTimeout(CONNECT_TIMEOUT_MS));
        try {
            final HttpClientConnection connection = client.connect(
                            new HttpConnectOptions().setHost(host).setPort(port))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(2L * CONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
            return new OrderedRestClient(vertx, client, connection);
        } catch (final CompletionException ex) {
            RestClient.closeQuietly(vertx);
            throw new UserError("the exchange cannot be reached at http://" + host + ":" + port + " by HTTP/2 ("
                    + RestClient.reason(ex.getCause())
                    + "): start it with 'exchange run', or set BIND_HOST and REST_PORT");
        }
    }

    /** Sends a request after all previously submitted ones. */
    public CompletableFuture<RestResponse> send(final RestRequest request) {
        final Promise<RestResponse> response = Promise.promise();
        vertx.runOnContext(
                ignored -> lastSent = lastSent.transform(before -> connection.request(RestClient.options(request)))
                        .<Void>map(open -> {
                            RestClient.exchange(open, request).onComplete(response);
                            return null;
                        })
                        .onFailure(response::fail));
        return response.future().toCompletionStage().toCompletableFuture();
    }

    @Override
    public void close() {
        client.close();
        RestClient.closeQuietly(vertx);
    }
}
