package io.unidatum.exchange.cli.operator.state;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Sends state queries to the nodes' status ports, and signs their challenges. Thread safe. */
final class StateQueryClient {
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
    private static final BoundedHttpClient HTTP = new BoundedHttpClient(Duration.ofSeconds(4), MAX_RESPONSE_BYTES);
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final Supplier<Optional<Ed25519Key>> key;

    /** Maps each member id to the URL parameters that answer that member's latest authentication challenge. */
    private final Map<Integer, String> credentials = new ConcurrentHashMap<>();

    /** Creates a client. The operator's key is requested only if a node demands a signature. */
    StateQueryClient(final Supplier<Optional<Ed25519Key>> key) {
        this.key = key;
    }

    /**
     * Requests one page.
     *
     * @return the page, or empty if the query needs an operator's key, and this client has none.
     * @throws IOException if the request failed, but may succeed later.
     */
    Optional<StateExtract> query(final MemberEndpoints node, final StateQuery query, final long minSequence)
            throws IOException {
        HttpReply<byte[]> response = send(node, query, minSequence);
        if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            final Optional<Ed25519Key> operator = key.get();
            if (operator.isEmpty()) {
                return Optional.empty();
            }
            final String challenge =
                    MAPPER.readTree(response.body()).path("challenge").asText();
            credentials.put(node.memberId(), sign(operator.get(), challenge));
            response = send(node, query, minSequence);
        }
        return switch (response.statusCode()) {
            case HttpURLConnection.HTTP_OK -> Optional.of(MAPPER.readValue(response.body(), StateExtract.class));
            case HttpURLConnection.HTTP_FORBIDDEN -> Optional.empty();
            default ->
                throw new IOException(
                        MAPPER.readTree(response.body()).at("/error/message").asText("HTTP " + response.statusCode()));
        };
    }

    private HttpReply<byte[]> send(final MemberEndpoints node, final StateQuery query, final long minSequence)
            throws IOException {
        final StringBuilder url =
                new StringBuilder("http://" + node.status() + StateQuery.PATH + "?min_sequence=" + minSequence);
        query.toParameters()
                .forEach((name, value) ->
                        url.append('&').append(name).append('=').append(value));
        url.append(credentials.getOrDefault(node.memberId(), ""));
        return HTTP.sendForBytes(HttpCall.get(url.toString()));
    }

    private static String sign(final Ed25519Key operator, final String challenge) {
        final byte[] signature = operator.sign(StateQuery.signedMessage(challenge));
        return "&key=" + operator.publicKeyHex() + "&signature="
                + HexFormat.of().formatHex(signature);
    }
}
