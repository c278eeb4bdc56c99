package io.unidatum.exchange.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A JSON-RPC server that streams the results of a script, so that they can be larger than any heap. */
public final class ScriptedNode implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong calls = new AtomicLong();
    private final Script script;
    private final Duration delay;
    private final HttpServer server;

    /** Responds to calls. */
    @FunctionalInterface
    public interface Script {
        /** Writes the JSON value of a call's result. */
        void write(String method, JsonNode parameters, OutputStream result) throws IOException;
    }

    /** Starts the server on a free port. Each HTTP request waits for the delay, as it would for a distant node. */
    public ScriptedNode(final Script script, final Duration delay) throws IOException {
        this.script = script;
        this.delay = delay;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public static void print(final OutputStream out, final String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    public long requests() {
        return requests.get();
    }

    public long calls() {
        return calls.get();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            final JsonNode request = MAPPER.readTree(exchange.getRequestBody());
            requests.incrementAndGet();
            TimeUnit.NANOSECONDS.sleep(delay.toNanos());
            // Closing the connection avoids a delayed-ACK stall between the headers and the body.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(200, 0);
            final OutputStream out = exchange.getResponseBody();
            if (request.isArray()) {
                for (int i = 0; i < request.size(); i++) {
                    print(out, i == 0 ? "[" : ",");
                    respond(request.get(i), out);
                }
                print(out, "]");
            } else {
                respond(request, out);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    /** The id comes after the result, which JSON allows and a streaming reader could get wrong. */
    private void respond(final JsonNode call, final OutputStream out) throws IOException {
        calls.incrementAndGet();
        print(out, "{\"jsonrpc\":\"2.0\",\"result\":");
        script.write(call.path("method").asText(), call.path("params"), out);
        print(out, ",\"id\":" + call.path("id") + "}");
    }
}
