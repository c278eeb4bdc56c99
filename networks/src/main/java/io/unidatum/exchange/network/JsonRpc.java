package io.unidatum.exchange.network;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Calls a node's methods over HTTP, for a bounded time and with a bounded answer. Thread safe. */
public final class JsonRpc {
    private static final int MAX_ANSWER = 64 * 1024 * 1024;
    private static final int MAX_QUOTED = 200;
    private static final int OK = 200;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Contracts call each other up to 1,024 deep, and each call is an array in an object. */
    private static final int MAX_DEPTH = 4_096;

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxStringLength(JsonRpc.MAX_ANSWER)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final BoundedHttpClient http;
    private final URI url;
    private final Duration timeout;
    private final String credentials;

    /**
     * Constructs access to a node; connects when needed.
     *
     * @param url with the credentials that it needs, if any: {@code http://user:password@host:port}.
     */
    public JsonRpc(final URI url) {
        this(url, TIMEOUT);
    }

    JsonRpc(final URI url, final Duration timeout) {
        this.url = url;
        this.timeout = timeout;
        credentials = url.getUserInfo();
        http = new BoundedHttpClient(timeout, MAX_ANSWER);
    }

    /** The node's place without what could be a secret: providers have keys in the path. */
    public String place() {
        return url.getPort() < 0 ? url.getHost() : url.getHost() + ":" + url.getPort();
    }

    /** Calls a method with whatever Jackson writes; the result is JSON's null if the node has none. */
    public JsonNode call(final String method, final Object... parameters) throws NodeException {
        return call(MAPPER::readTree, method, parameters);
    }

    /** The same for a large answer, of whose result the reader takes what it needs. */
    public <T> T call(final ResultReader<T> reader, final String method, final Object... parameters)
            throws NodeException {
        final ObjectNode request =
                MAPPER.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
        request.put("method", method).set("params", MAPPER.valueToTree(parameters));
        final HttpResponse<byte[]> response = send(request);
        final int status = response.statusCode();
        T result = null;
        try (JsonParser parser = MAPPER.createParser(response.body())) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                final String field = parser.currentName();
                parser.nextToken();
                if ("result".equals(field)) {
                    result = reader.read(parser);
                } else if ("error".equals(field) && parser.currentToken() != JsonToken.VALUE_NULL) {
                    final JsonNode error = MAPPER.readTree(parser);
                    throw new NodeException("the node at " + place() + " refuses " + method + ": "
                            + shortened(error.path("message").asText()));
                } else {
                    parser.skipChildren();
                }
            }
        } catch (final NodeException ex) {
            throw ex;
        } catch (final IOException ex) {
            throw new NodeException("the node at " + place() + " answers " + method + " with HTTP " + status
                    + " and something else than JSON: is this its address?");
        }
        if (status != OK || result == null) {
            throw new NodeException("the node at " + place() + " answers " + method + " with HTTP " + status);
        }
        return result;
    }

    /**
     * Hands over a signed transaction.
     *
     * @param known words by which the node says that it has it already, which is no error.
     */
    public void send(final String method, final String transaction, final List<String> known) throws NodeException {
        try {
            call(method, transaction);
        } catch (final NodeException ex) {
            if (known.stream().noneMatch(words -> ex.getMessage().contains(words))) {
                throw ex;
            }
        }
    }

    private HttpResponse<byte[]> send(final ObjectNode request) throws NodeException {
        final HttpRequest.Builder post = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(request.toString()));
        if (credentials != null) {
            post.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        try {
            return http.sendForBytes(post.build());
        } catch (final HttpTimeoutException ex) {
            throw new NodeException("the node at " + place() + " has not answered for " + timeout.toSeconds() + " s");
        } catch (final IOException ex) {
            throw new NodeException("the node at " + place() + " does not answer: " + shortened(ex.toString()), ex);
        }
    }

    private static String shortened(final String text) {
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    }

    /** Reads a result. */
    @FunctionalInterface
    public interface ResultReader<T> {
        /** Reads from the value at which the parser stands to its end; never returns null. */
        T read(JsonParser parser) throws IOException;
    }
}
