package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;

/** Sends an operator's commands to a {@link LeaseGrantor} at host:port. Blocks for a bounded time; thread safe. */
public final class GrantorClient {
    static final String REVOKE = "/internal/revoke-leases";
    static final String ENROL = "/internal/enrol";
    static final String CHECK = REVOKE + "-check";

    private final JsonClient client;
    private final String secret;

    public GrantorClient(final JsonClient client, final String secret) {
        this.client = client;
        this.secret = secret;
    }

    /** Performs a dry run of {@link #revoke}, and throws if it would fail. */
    public void check(final String endpoint) throws IOException {
        client.post(endpoint, CHECK, secret, new byte[0]);
    }

    /** Permanently revokes a grantor's leases, and returns the minimum time since its last grant. */
    public Duration revoke(final String endpoint) throws IOException {
        return Duration.ofMillis(client.post(endpoint, REVOKE, secret, new byte[0])
                .path("grantedAgoMs")
                .asLong());
    }

    /** Permits a grantor to enrol one more site: its first at any time, another within the next few minutes. */
    public void enrol(final String endpoint) throws IOException {
        client.post(endpoint, ENROL, secret, new byte[0]);
    }
}
