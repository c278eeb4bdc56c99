package io.unidatum.exchange.anvil;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;

/** Stands before an Ethereum node, and behaves as one of several nodes may. */
public final class FaultyNode implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final EthereumDevnet node;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile Fault fault;
    private volatile String lastBlock;
    private volatile BinaryOperator<String> lie = (method, answer) -> answer;

    /** What it does wrong. */
    public enum Fault {
        /** Stays at the block that it had. */
        LAGS,
        /** Tells of sixteen times as much ether as has moved, and that transactions have failed. */
        LIES,
        /** Takes questions, and does not answer. */
        HANGS,
        /** Drops every connection. */
        VANISHES
    }

    public FaultyNode(final EthereumDevnet node) throws IOException {
        this.node = node;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** From now on replaces a pattern in the answers of the methods that match. */
    public void lie(final String about, final String pattern, final String replacement) {
        lie = (method, answer) -> method.matches(about) ? answer.replaceAll(pattern, replacement) : answer;
    }

    public void beHonest() {
        lie = (method, answer) -> answer;
    }

    /** Begins a fault; null ends it. */
    public void fault(final Fault next) throws IOException {
        lastBlock = node.call("eth_blockNumber").asText();
        fault = next;
    }

    @Override
    public void close() {
        fault = null;
        server.stop(0);
        threads.shutdownNow();
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            final JsonNode request = MAPPER.readTree(exchange.getRequestBody());
            while (fault == Fault.HANGS) {
                LockSupport.parkNanos(POLL_NS);
            }
            if (fault != Fault.VANISHES) {
                final byte[] answer = lie.apply(request.path("method").asText(), answer(request))
                        .getBytes(StandardCharsets.UTF_8);
                // Head and body would otherwise wait for each other's acknowledgement.
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        }
    }

    private String answer(final JsonNode request) {
        final Fault now = fault;
        final Object[] parameters = MAPPER.convertValue(request.path("params"), Object[].class);
        if (now == Fault.LAGS && parameters.length > 0 && "latest".equals(parameters[0])) {
            parameters[0] = lastBlock;
        }
        final ObjectNode answer = MAPPER.createObjectNode();
        try {
            answer.set("result", node.call(request.path("method").asText(), parameters));
        } catch (final IOException ex) {
            answer.putObject("error").put("message", ex.getMessage());
        }
        return now != Fault.LIES
                ? answer.toString()
                : answer.toString()
                        .replaceAll("(\"value\":\"0x\\w+)", "$10")
                        .replace("\"status\":\"0x1\"", "\"status\":\"0x0\"");
    }
}
