package io.unidatum.exchange.gateway.core.webhook;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Leases webhook endpoints to senders and records their deliveries. An endpoint has at most one lease at a time across
 * all gateways, and leases expire by PostgreSQL's clock. Reports that refer to a stale lease are ignored. Thread safe.
 */
public final class Deliveries {
    /** Covers a delivery of 15 s, and is also how long the endpoints of a lost sender wait. */
    private static final long LEASE_MS = 25_000;

    private static final int MAX_LEASES = 16;
    /**
     * The pause after a poll without events. A market maker's orders change its balances constantly, which would
     * otherwise cause continuous polling.
     */
    private static final long IDLE_PAUSE_MS = 400;
    /** With the backoff of {@link #FAILED}, this disables an endpoint after about three days. */
    private static final int MAX_FAILURES = 80;

    /**
     * Claims the endpoints that are due. Every event changes a balance, so checking an account's balances is a cheap
     * test for new events.
     */
    private static final String CLAIM = """
            WITH due AS MATERIALIZED (
              SELECT webhook_id FROM webhooks.endpoint e
              WHERE status = 'active' AND due_at <= now() AND leased_until <= now() AND (test_id IS NOT NULL
                OR e.position <= (SELECT 2 * max(sequence) FROM balances WHERE account_id = e.account_id))
              ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED)
            UPDATE webhooks.endpoint
            SET lease = lease + 1, leased_until = now() + ? * interval '1 ms', due_at = now(), rewound = false
            WHERE webhook_id IN (SELECT webhook_id FROM due) RETURNING *""";

    private static final String READ = """
            UPDATE webhooks.endpoint SET position = greatest(position, ?), first_trade = ?
            WHERE webhook_id = ? AND lease = ? AND NOT rewound""";

    private static final String DELIVERED = """
            UPDATE webhooks.endpoint SET position = CASE WHEN rewound THEN position ELSE greatest(position, ?) END,
              test_id = nullif(test_id, ?), failures = 0, delivered_at = now()
            WHERE webhook_id = ? AND lease = ? RETURNING (status = 'active' AND NOT rewound)::int""";

    private static final String RELEASED = """
            UPDATE webhooks.endpoint SET lease = lease + 1, leased_until = '-infinity',
              due_at = now() + ? * interval '1 ms'
            WHERE webhook_id = ? AND lease = ?""";

    /**
     * Records a failed delivery and schedules the retry. The delay starts at 5 s and doubles up to an hour, with
     * jitter. A receiver can request a longer delay, up to a day.
     */
    private static final String FAILED = """
            UPDATE webhooks.endpoint SET lease = lease + 1, leased_until = '-infinity', failures = failures + 1,
              due_at = now() + interval '1 s'
                * greatest(least(5 * 2 ^ least(failures, 10), 3600) * (0.9 + random() / 5), least(?, 86400)),
              last_error = ?, failed_at = now(), status = CASE WHEN failures + 1 >= ? THEN 'disabled' ELSE status END
            WHERE webhook_id = ? AND lease = ?""";

    private final WebhookDatabase database;
    private final WebhookSecrets secrets;
    private final ApiKeyDirectory keys;
    private final Supplier<AssetNetworks> networks;
    private final boolean hasTestAccounts;

    public Deliveries(
            final WebhookDatabase database,
            final WebhookSecrets secrets,
            final ApiKeyDirectory keys,
            final Supplier<AssetNetworks> networks,
            final boolean hasTestAccounts) {
        this.database = database;
        this.secrets = secrets;
        this.keys = keys;
        this.networks = networks;
        this.hasTestAccounts = hasTestAccounts;
    }

    /** Leases the endpoints that have waited longest, and returns the next signed messages for each. */
    public CompletableFuture<ObjectNode> claim(final long wanted) {
        if (!keys.isComplete()) {
            throw ApiError.unavailable("STARTING", "the gateway does not know all API keys yet: try again");
        }
        final long limit = Math.min(wanted, MAX_LEASES);
        return database.run(connection -> {
            final List<Webhook> due = Sql.list(connection, CLAIM, Webhook::of, limit, LEASE_MS);
            final ObjectNode response = Json.object().put("lease_ms", LEASE_MS).put("more", due.size() == MAX_LEASES);
            final ArrayNode leases = response.putArray("leases");
            for (final Webhook webhook : due) {
                try {
                    lease(connection, webhook, leases);
                } catch (final SQLException ex) {
                    // A query timeout for one account must not fail the other leases.
                    fail(connection, webhook, "the exchange could not read the events: " + ex.getSQLState(), false);
                }
            }
            return response;
        });
    }

    /** Records a delivered message, and returns whether the sender may go on with the next. */
    public CompletableFuture<Boolean> onDelivered(
            final long id, final long lease, final String messageId, final long position) {
        return database.run(connection -> Sql.number(connection, DELIVERED, position, messageId, id, lease) == 1);
    }

    /**
     * Ends a lease. {@code error} is null unless a delivery failed. If {@code isFinal} is set, the failure disables the
     * endpoint immediately.
     */
    public CompletableFuture<?> onEnded(
            final long id, final long lease, final String error, final boolean isFinal, final long retryAfterS) {
        return database.run(connection -> error == null
                ? Sql.change(connection, RELEASED, 0, id, lease)
                : Sql.change(connection, FAILED, retryAfterS, error, isFinal ? 0 : MAX_FAILURES, id, lease));
    }

    private void lease(final Connection connection, final Webhook webhook, final ArrayNode leases) throws SQLException {
        final ApiKeyView key = keys.find(webhook.apiKeyId());
        if (webhook.apiKeyId() == 0 ? !hasTestAccounts : !isValid(key, webhook)) {
            // A newly created key may not have reached this gateway.
            final boolean mayBeNew = key == null || key.generation() < webhook.keyGeneration();
            fail(connection, webhook, "its API key is no longer valid: resume it with another key", !mayBeNew);
            return;
        }
        final UndeliveredEvents.Page page = UndeliveredEvents.read(connection, webhook, networks.get());
        Sql.change(connection, READ, page.position(), page.firstTrade(), webhook.id(), webhook.lease());
        final ArrayNode messages = Json.array();
        if (webhook.testId() != null) {
            messages.add(message(webhook, webhook.testId(), 0, body(webhook, "test", Times.now(), Json.object())));
        }
        for (final UndeliveredEvents.Event event : page.events()) {
            final ObjectNode body = body(webhook, event.type(), Times.text(event.timeNs()), event.data())
                    .put("sequence", event.sequence());
            messages.add(message(webhook, "evt_" + event.position(), event.position(), body));
        }
        if (messages.isEmpty()) {
            Sql.change(connection, RELEASED, IDLE_PAUSE_MS, webhook.id(), webhook.lease());
        } else {
            leases.addObject()
                    .put("webhook_id", webhook.id())
                    .put("lease", webhook.lease())
                    .put("url", webhook.url())
                    .set("messages", messages);
        }
    }

    private static boolean isValid(final ApiKeyView key, final Webhook webhook) {
        return key != null
                && key.account() == webhook.account()
                && key.generation() == webhook.keyGeneration()
                && key.mayRead()
                && key.isValidAt(System.currentTimeMillis());
    }

    private static void fail(
            final Connection connection, final Webhook webhook, final String error, final boolean isFinal)
            throws SQLException {
        Sql.change(connection, FAILED, 0, error, isFinal ? 0 : MAX_FAILURES, webhook.id(), webhook.lease());
    }

    private static ObjectNode body(final Webhook webhook, final String type, final String time, final ObjectNode data) {
        return Json.ofAccount(webhook.account())
                .put("type", type)
                .put("timestamp", time)
                .set("data", data);
    }

    private ObjectNode message(final Webhook webhook, final String id, final long position, final ObjectNode json) {
        final String timestamp = Long.toString(Instant.now().getEpochSecond());
        final String body = Json.text(json);
        return Json.object()
                .put("id", id)
                .put("position", position)
                .put("timestamp", timestamp)
                .put("signature", secrets.signature(webhook, id, timestamp, body))
                .put("body", body);
    }
}
