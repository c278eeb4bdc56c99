package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonRefusal;
import java.io.IOException;
import java.time.Duration;

/** Sends an operator's commands to a {@link LeaseGrantor} at host:port. Blocks for a bounded time; thread safe. */
public final class GrantorClient {
    static final String REVOKE = "/internal/revoke-leases";
    static final String ENROL = "/internal/enrol";

    /**
     * An older grantor routes this path to {@link #REVOKE} by its prefix, verifies the secret, and then responds with
     * NOT_FOUND. With a slash in place of the hyphen, it would revoke.
     */
    static final String CHECK = REVOKE + "-check";

    private final JsonClient client;
    private final String secret;

    public GrantorClient(final JsonClient client, final String secret) {
        this.client = client;
        this.secret = secret;
    }

    /** Fails if {@link #revoke} would. Changes nothing. */
    public void check(final String endpoint) throws IOException {
        try {
            client.post(endpoint, CHECK, secret, new byte[0]);
        } catch (final JsonRefusal ex) {
            if (!ex.hasCode("NOT_FOUND")) {
                throw ex;
            }
        }
    }

    /** Revokes its leases for good, and returns how long ago it may have granted the last one. */
    public Duration revoke(final String endpoint) throws IOException {
        return Duration.ofMillis(client.post(endpoint, REVOKE, secret, new byte[0])
                .path("grantedAgoMs")
                .asLong());
    }

    /** Enrols it for holders of older builds and, unless it knows a site, for the first one that asks. */
    public void enrol(final String endpoint) throws IOException {
        client.post(endpoint, ENROL, secret, new byte[0]);
    }
}
