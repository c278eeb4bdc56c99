package io.unidatum.exchange.network;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import io.unidatum.exchange.runtime.http.ResponseTooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Sends one JSON-RPC request within the node's budget, and parses the response as it arrives. Thread safe. */
final class RpcTransport {
    private static final int OK = 200;
    private static final int PAYLOAD_TOO_LARGE = 413;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int MAX_QUOTED = 200;

    /** The statuses with which a provider's filter may decline one request while it serves the others. */
    private static final Set<Integer> DECLINING = Set.of(400, 403, 422, 451);

    /**
     * During a longer back-off, calls fail immediately instead of waiting, so that the health report shows the problem.
     */
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    /** The maximum JSON nesting depth. Contract calls nest up to 1,024 deep, and each adds two levels to a trace. */
    private static final int MAX_DEPTH = 4_096;

    /** The maximum length of a JSON string, which fits any Bitcoin block in hex. Skipped strings are not limited. */
    private static final int MAX_STRING = 8 << 20;

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxStringLength(MAX_STRING)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** Each request overrides the timeout and the size limit. */
    private static final BoundedHttpClient HTTP = new BoundedHttpClient(JsonRpc.TIMEOUT, MAX_STRING);

    private final URI url;
    private final Duration timeout;
    private final RequestBudget budget;

    /** One response object. It has a result or an error, or neither if it is malformed. */
    private record Envelope<T>(int id, T result, RpcError error) {}

    RpcTransport(final URI url, final Duration timeout, final RequestBudget budget) {
        this.url = url;
        this.timeout = timeout;
        this.budget = budget;
    }

    static JsonNode tree(final JsonParser parser) throws IOException {
        return MAPPER.readTree(parser);
    }

    String place() {
        return url.getPort() < 0 ? url.getHost() : url.getHost() + ":" + url.getPort();
    }

    /**
     * Sends a call, or several as a batch, and returns their replies in order.
     *
     * @throws NodeException if the request as a whole has failed.
     */
    <T> List<RpcReply<T>> exchange(final JsonRpc.ResultReader<T> reader, final List<RpcCall> calls, final long maxBytes)
            throws NodeException {
        try {
            if (budget.remainingPauseNs() > MAX_PAUSE_NS) {
                throw rateLimited();
            }
            TimeUnit.NANOSECONDS.sleep(budget.reserve(calls.size()));
            return HTTP.stream(request(calls), maxBytes, response -> read(reader, calls, response));
        } catch (final NodeException ex) {
            throw ex;
        } catch (final HttpTimeoutException ex) {
            throw failure("has not answered for " + timeout.toSeconds() + " s", Kind.TIMEOUT);
        } catch (final ResponseTooLargeException ex) {
            throw failure("answers with more than " + maxBytes + " bytes", Kind.TOO_LARGE);
        } catch (final IOException ex) {
            throw failure("does not answer: " + shortened(ex.toString()) + advice(ex), Kind.UNAVAILABLE);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted");
        }
    }

    private HttpCall request(final List<RpcCall> calls) throws NodeException {
        final ArrayNode batch = MAPPER.createArrayNode();
        for (final RpcCall call : calls) {
            batch.addObject()
                    .put("jsonrpc", "2.0")
                    .put("id", batch.size())
                    .put("method", call.method())
                    .set("params", MAPPER.valueToTree(call.parameters()));
        }
        final JsonNode body = calls.size() == 1 ? batch.get(0) : batch;
        final HttpCall post = HttpCall.postJson(url.toString(), body.toString()).timeout(timeout);
        NodeCredentials.header(url).ifPresent(value -> post.header("Authorization", value));
        return post;
    }

    private <T> List<RpcReply<T>> read(
            final JsonRpc.ResultReader<T> reader, final List<RpcCall> calls, final HttpReply<InputStream> response)
            throws IOException {
        final int status = response.statusCode();
        final String retryAfter = response.header("Retry-After").orElse("");
        final String responses = "answers " + calls.get(0).method() + " with HTTP " + status;
        if (status == TOO_MANY_REQUESTS) {
            throw backOff(retryAfter);
        }
        if (status == PAYLOAD_TOO_LARGE) {
            throw failure(responses, Kind.TOO_LARGE);
        }
        final Kind unexpected = withoutReply(status);
        final Map<Integer, Envelope<T>> envelopes;
        try (JsonParser parser = MAPPER.createParser(response.body())) {
            envelopes = envelopes(parser, reader, calls.size());
        } catch (final NodeException ex) {
            throw failure(responses + ", but " + ex.getMessage(), ex.kind());
        } catch (final StreamConstraintsException ex) {
            throw failure(responses + " and a value that is too large", Kind.TOO_LARGE);
        } catch (final JsonProcessingException ex) {
            throw failure(responses + cause(status, " and a body that is not JSON: is this its address?"), unexpected);
        }
        if (envelopes.values().stream().anyMatch(each -> isRateLimit(each.error(), calls))) {
            throw backOff(retryAfter);
        }
        budget.onServed();
        final List<RpcReply<T>> replies = new ArrayList<>();
        for (final RpcCall call : calls) {
            final Envelope<T> envelope = envelopes.get(replies.size() + 1);
            if (envelope == null || envelope.error() == null && (status != OK || envelope.result() == null)) {
                throw failure(responses + cause(status, " and no result"), unexpected);
            }
            replies.add(reply(call, envelope, calls.size() > 1));
        }
        return replies;
    }

    /** A provider may refuse a whole batch with one error that has no call's id. */
    private static boolean isRateLimit(final RpcError error, final List<RpcCall> calls) {
        return error != null && calls.stream().allMatch(call -> error.isRateLimit(call.method()));
    }

    /** Explains a response without a JSON-RPC reply, by the statuses with which Bitcoin nodes and proxies refuse. */
    private static String cause(final int status, final String otherwise) {
        return switch (status) {
            case HttpURLConnection.HTTP_UNAUTHORIZED ->
                ": it refuses the credentials. A cookie changes with each start of the node,"
                        + " so name its file with #cookie=PATH";
            case HttpURLConnection.HTTP_FORBIDDEN ->
                ": it forbids this method or this host. On a Bitcoin node, check rpcwhitelist and rpcallowip";
            case HttpURLConnection.HTTP_UNAVAILABLE ->
                ": it is overloaded or stopping. On a Bitcoin node, raise rpcworkqueue if this persists";
            default -> otherwise;
        };
    }

    /** From version 32, Bitcoin Core disconnects a host that it does not allow, without a response. */
    private static String advice(final IOException failure) {
        return failure instanceof ConnectException ? "" : ". On a Bitcoin node that hangs up, check rpcallowip";
    }

    /** Classifies a response that contains no JSON-RPC reply. */
    private static Kind withoutReply(final int status) {
        if (status == OK) {
            return Kind.MALFORMED;
        }
        return DECLINING.contains(status) ? Kind.DECLINED : Kind.UNAVAILABLE;
    }

    private <T> RpcReply<T> reply(final RpcCall call, final Envelope<T> envelope, final boolean isInBatch)
            throws NodeException {
        final RpcError error = envelope.error();
        if (error == null) {
            return new RpcReply<>(envelope.result(), null);
        }
        final NodeException failure = new NodeException(
                "the node at " + place() + " refuses " + call.method() + ": " + error.message(),
                error,
                error.classify(call.method()).orElse(ReplyClass.TRANSIENT));
        if (isInBatch && error.isBatchLimit()) {
            throw failure;
        }
        return RpcReply.failed(failure);
    }

    /** Reads response objects by id: those of a batch may come in any order. */
    private static <T> Map<Integer, Envelope<T>> envelopes(
            final JsonParser parser, final JsonRpc.ResultReader<T> reader, final int expected) throws IOException {
        final Map<Integer, Envelope<T>> envelopes = new HashMap<>();
        if (parser.nextToken() == JsonToken.START_OBJECT) {
            envelopes.put(1, envelope(parser, reader));
        } else if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() == JsonToken.START_OBJECT && envelopes.size() < expected) {
                final Envelope<T> envelope = envelope(parser, reader);
                envelopes.put(envelope.id(), envelope);
            }
        }
        // A connection is used again only if its response was read to the end.
        parser.nextToken();
        return envelopes;
    }

    private static <T> Envelope<T> envelope(final JsonParser parser, final JsonRpc.ResultReader<T> reader)
            throws IOException {
        int id = 0;
        T result = null;
        RpcError error = null;
        boolean isNull = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            final String field = parser.currentName();
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                isNull |= "result".equals(field);
                continue;
            }
            switch (field) {
                case "id" -> id = tree(parser).asInt();
                case "result" -> result = reader.read(parser);
                case "error" -> error = error(tree(parser));
                default -> parser.skipChildren();
            }
        }
        // Bitcoin nodes send "result": null before an error, so accept a null result only if no error followed.
        if (isNull && error == null) {
            try (JsonParser nothing = MAPPER.createParser("null")) {
                nothing.nextToken();
                result = reader.read(nothing);
            }
        }
        return new Envelope<>(id, result, error);
    }

    private static RpcError error(final JsonNode error) {
        final JsonNode data = error.path("data");
        return new RpcError(
                error.path("code").asInt(),
                shortened(
                        error.isTextual()
                                ? error.asText()
                                : error.path("message").asText()),
                shortened(data.isContainerNode() ? data.toString() : data.asText("")));
    }

    private NodeException backOff(final String retryAfter) {
        budget.onRateLimited(retryAfter.matches("\\d{1,9}") ? Long.parseLong(retryAfter) : 0);
        return rateLimited();
    }

    private NodeException rateLimited() {
        return failure("limits the rate of requests: set requests_per_second to what it allows", Kind.RATE_LIMITED);
    }

    private NodeException failure(final String what, final Kind kind) {
        return new NodeException("the node at " + place() + " " + what, kind);
    }

    private static String shortened(final String text) {
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    }
}
