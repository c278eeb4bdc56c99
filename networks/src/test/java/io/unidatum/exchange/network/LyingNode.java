package io.unidatum.exchange.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.anvil.EthereumDevnet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.BinaryOperator;

/** Stands before an Ethereum node, and changes what it answers. */
public final class LyingNode implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final HttpServer server;
    private volatile BinaryOperator<String> lie = (method, answer) -> answer;

    public LyingNode(final EthereumDevnet node) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                final JsonNode request = MAPPER.readTree(exchange.getRequestBody());
                final String method = request.path("method").asText();
                final ObjectNode answer = MAPPER.createObjectNode();
                try {
                    answer.set(
                            "result", node.call(method, MAPPER.convertValue(request.path("params"), Object[].class)));
                } catch (final IOException ex) {
                    answer.putObject("error").put("message", ex.getMessage());
                }
                final byte[] bytes = lie.apply(method, answer.toString()).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(200, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        });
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

    @Override
    public void close() {
        server.stop(0);
    }
}
