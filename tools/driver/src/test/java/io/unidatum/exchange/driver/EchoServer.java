package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Responds with a description of each request, except on a few paths that stand for other kinds of response. */
final class EchoServer implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private final Vertx vertx = EventLoops.newVertx();
    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final int port;

    EchoServer() {
        port = vertx.createHttpServer()
                .requestHandler(this::respond)
                .listen(0, HOST)
                .await()
                .actualPort();
    }

    int port() {
        return port;
    }

    /** Returns the paths of the requests in the order of their arrival. */
    List<String> paths() {
        return paths;
    }

    @Override
    public void close() {
        EventLoops.close(vertx);
    }

    private void respond(final HttpServerRequest request) {
        paths.add(request.path());
        switch (request.path()) {
            case "/busy" ->
                request.response()
                        .setStatusCode(RestResponse.UNAVAILABLE)
                        .putHeader("Retry-After", "2")
                        .end();
            case "/page" -> request.response().end("<html>");
            case "/closed" -> request.connection().close();
            default -> request.body().onSuccess(body -> echo(request, body.toString()));
        }
    }

    private static void echo(final HttpServerRequest request, final String body) {
        final String json = JsonNodeFactory.instance
                .objectNode()
                .put("request", request.method().name() + " " + request.uri() + " " + body)
                .put("account", request.getHeader(RestRequest.TEST_ACCOUNT))
                .put("time", request.getHeader("X-Client-Time"))
                .put("version", request.version().name())
                .put("connection", request.remoteAddress().port())
                .toString();
        request.response().end(json);
    }
}
