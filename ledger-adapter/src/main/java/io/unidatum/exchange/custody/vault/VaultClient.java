package io.unidatum.exchange.custody.vault;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.network.VaultProtocol;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import io.unidatum.exchange.runtime.settings.UrlList;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The HTTP client for the vault and its standby. It asks the one that has answered last, and then the other. At most
 * one of them signs. Calls block for a bounded time. Thread safe.
 */
public final class VaultClient {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    /** The vault refuses a request with 409, and one that it does not understand, such as a newer action, with 400. */
    private static final Set<Integer> REFUSALS = Set.of(400, 409);

    private final BoundedHttpClient http;
    private final List<URI> urls;
    private final String secret;
    private volatile int preferred;
    private RecordIdentity newest = RecordIdentity.NONE;

    /** Null until a network's thread has compared a vault with PostgreSQL. */
    private RecordIdentity expected;

    /**
     * A vault's response.
     *
     * @param standbys the standbys that had a copy of the results before the vault returned them.
     */
    record Response<T>(List<T> results, RecordIdentity record, List<String> standbys) {}

    public VaultClient(final UrlList urls, final String secret) {
        this(urls, secret, TIMEOUT);
    }

    VaultClient(final UrlList urls, final String secret, final Duration timeout) {
        http = new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES);
        this.urls = urls.all();
        this.secret = secret;
    }

    /**
     * Executes an action at the vault.
     *
     * @throws NodeException if no vault responds, or one refuses ({@link NodeException#isDefinite}).
     */
    public <T> List<T> call(final String action, final Object request, final Class<T> type) throws NodeException {
        return send(action, request, type).results();
    }

    /** As {@link #call}, but also returns who has signed. */
    <T> Response<T> send(final String action, final Object request, final Class<T> type) throws NodeException {
        final int first = preferred;
        final List<String> failures = new ArrayList<>();
        for (int i = 0; i < urls.size(); i++) {
            final int index = (first + i) % urls.size();
            try {
                final Response<T> response = send(urls.get(index), action, request, type);
                preferred = index;
                return response;
            } catch (final NodeException ex) {
                if (ex.isDefinite() && failures.isEmpty() || hasOneAddress()) {
                    throw ex;
                }
                // A refusal by the second vault is not definite, because the first may have signed without responding.
                preferred = ex.isDefinite() ? index : preferred;
                failures.add(ex.getMessage());
            }
        }
        throw new NodeException(String.join("; ", failures));
    }

    /**
     * Whether the operator has named a single vault. Only such a vault may begin a new record. Otherwise a failover
     * could reach a standby's host that runs as a vault by mistake, and knows none of the earlier payments.
     */
    boolean hasOneAddress() {
        return urls.size() == 1;
    }

    /** Sets the identity that PostgreSQL has stored, so that later calls pass over any other vault. */
    synchronized void expect(final RecordIdentity record) {
        expected = record;
    }

    /** Whether a vault's response can be used by a caller that does not ask PostgreSQL itself. */
    synchronized boolean isExpected(final RecordIdentity record) {
        return hasOneAddress() || record.equals(expected);
    }

    /** Explains why the vault with the second identity cannot take the place of the one with the first. */
    static String rejection(final RecordIdentity current, final RecordIdentity record) {
        return current.supersedes(record)
                ? "has been replaced by its standby: list that in VAULT_URL, or run 'exchange promote-vault' again"
                : "has another record than the one in use: see 'exchange manual networks#losing-the-vault'";
    }

    /** Remembers a vault's identity, unless another vault is known to be the right one. */
    private synchronized void admit(final URI url, final RecordIdentity record) throws NodeException {
        final RecordIdentity current = newest.supersedes(record) ? newest : expected;
        if (current != null
                && (current.supersedes(record)
                        || !hasOneAddress() && !current.id().isEmpty() && !current.isSameRecord(record))) {
            throw new NodeException("the vault at " + url + " " + rejection(current, record));
        }
        newest = record;
    }

    private <T> Response<T> send(final URI url, final String action, final Object request, final Class<T> type)
            throws NodeException {
        try {
            final HttpReply<String> response = http.send(
                    HttpCall.post(url.resolve("/vault/" + action).toString(), MAPPER.writeValueAsBytes(request))
                            .header("Authorization", "Bearer " + secret));
            final boolean isAnswer = response.statusCode() == OK || REFUSALS.contains(response.statusCode());
            final RecordIdentity record = RecordIdentity.parse(
                    response.header(VaultProtocol.RECORD_HEADER).orElse(null));
            if (isAnswer) {
                admit(url, record);
            }
            if (response.statusCode() != OK) {
                final String message = "the vault " + (urls.size() > 1 ? "at " + url + " " : "") + "does not sign: "
                        + MAPPER.readTree(response.body()).path("message").asText();
                throw isAnswer ? NodeException.definite(message) : new NodeException(message);
            }
            final String standbys =
                    response.header(VaultProtocol.STANDBYS_HEADER).orElse("");
            return new Response<>(
                    MAPPER.readerForListOf(type).readValue(response.body()),
                    record,
                    standbys.isEmpty() ? List.of() : List.of(standbys.split(",")));
        } catch (final NodeException ex) {
            throw ex;
        } catch (final IOException | IllegalArgumentException ex) {
            throw new NodeException("the vault at " + url + " does not answer: " + ex, ex);
        }
    }
}
