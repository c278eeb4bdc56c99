package io.unidatum.exchange.apitests.orders;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends requests on one HTTP/2 connection, in the order of the calls and without waiting for responses. */
final class Http2Client implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context loop = vertx.getOrCreateContext();
    private final HttpClientAgent client = vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
    private final Map<String, String> headers = new HashMap<>();
    private final HttpClientConnection connection;

    Http2Client(final int port) {
        connection = onLoop(() ->
                client.connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(port)));
    }

    /** A request whose headers have been sent. */
    final class Call {
        private final HttpClientRequest request;
        private final Future<Integer> status;

        private Call(final HttpClientRequest request) {
            this.request = request;
            this.status = request.response().map(response -> response.statusCode());
        }

        Call end(final String body) {
            onLoop(() -> request.end(body));
            return this;
        }

        void reset() {
            onLoop(request::reset);
        }

        /** Waits for the response. */
        int status() {
            return join(status);
        }
    }

    /** Adds a header to all later requests. */
    Http2Client with(final String name, final String value) {
        headers.put(name, value);
        return this;
    }

    Call send(final String method, final String path) {
        return open(method, path, HttpClientRequest::end);
    }

    Call send(final String method, final String path, final String body) {
        return open(method, path, request -> request.end(body));
    }

    /** Sends only the headers of a request. */
    Call begin(final String method, final String path) {
        return open(method, path, request -> request.setChunked(true).writeHead());
    }

    private Call open(final String method, final String path, final Function<HttpClientRequest, Future<Void>> write) {
        final RequestOptions options =
                new RequestOptions().setMethod(HttpMethod.valueOf(method)).setURI(path);
        headers.forEach(options::putHeader);
        return onLoop(() -> connection.request(options).compose(request -> {
            final Call call = new Call(request);
            return write.apply(request).map(call);
        }));
    }

    private <T> T onLoop(final Supplier<Future<T>> action) {
        final Promise<T> result = Promise.promise();
        loop.runOnContext(turn -> action.get().onComplete(result));
        return join(result.future());
    }

    private static <T> T join(final Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        join(vertx.close());
    }
}
