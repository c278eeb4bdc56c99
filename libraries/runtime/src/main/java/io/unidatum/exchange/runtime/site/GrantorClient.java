package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.ErrorResponseException;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;

/** Sends an operator's commands to a {@link LeaseGrantor} at host:port. Blocks for a bounded time; thread safe. */
public final class GrantorClient {
    static final String REVOKE = "/internal/revoke-leases";
    static final String ENROL = "/internal/enrol";

    /**
     * The path for a dry run of a revocation. A grantor on an older build routes it to {@link #REVOKE} by prefix,
     * verifies the secret, and then responds with NOT_FOUND. The separator must not be a slash, because such a grantor
     * would then really revoke its leases.
     */
    static final String CHECK = REVOKE + "-check";

    private final JsonClient client;
    private final String secret;

    public GrantorClient(final JsonClient client, final String secret) {
        this.client = client;
        this.secret = secret;
    }

    /** Performs a dry run of {@link #revoke}, and throws if it would fail. */
    public void check(final String endpoint) throws IOException {
        try {
            client.post(endpoint, CHECK, secret, new byte[0]);
        } catch (final ErrorResponseException ex) {
            if (!ex.hasCode("NOT_FOUND")) {
                throw ex;
            }
        }
    }

    /** Permanently revokes a grantor's leases, and returns the minimum time since its last grant. */
    public Duration revoke(final String endpoint) throws IOException {
        return Duration.ofMillis(client.post(endpoint, REVOKE, secret, new byte[0])
                .path("grantedAgoMs")
                .asLong());
    }

    /**
     * Permits a grantor to enrol one more site within the next few minutes. The grantor also starts granting leases to
     * holders on older builds, which do not send a site name.
     */
    public void enrol(final String endpoint) throws IOException {
        client.post(endpoint, ENROL, secret, new byte[0]);
    }
}
