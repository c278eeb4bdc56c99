package io.unidatum.exchange.gateway.core.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.history.ArchivedPeriods;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Manages customers' webhooks. Each change returns the updated webhook. Thread safe. */
public final class Webhooks {
    /** The types of events that an endpoint can subscribe to. */
    public static final List<String> EVENTS = List.of("fill", "deposit", "withdrawal", "transfer");

    /** The default event types. New types are opt-in, because receivers may not know them. */
    public static final List<String> DEFAULT_EVENTS = List.of("fill", "deposit", "withdrawal");

    private static final int MAX_PER_ACCOUNT = 5;

    /**
     * An SQL expression for the position just before a given sequence. It is capped at the end of the ledger, so that a
     * sequence that is too large cannot suppress future deliveries.
     */
    private static final String POSITION = "2 * least(?, (" + UndeliveredEvents.WRITTEN + ") + 1) - 1";

    private static final String INSERT = """
            INSERT INTO webhooks.endpoint (account_id, request_id, api_key_id, key_generation, url, events, position)
            SELECT ?, ?, ?, ?, ?, ?, $position WHERE (SELECT count(*) FROM webhooks.endpoint WHERE account_id = ?) < ?
            ON CONFLICT DO NOTHING""".replace("$position", POSITION);

    private static final String OF_ACCOUNT = "SELECT * FROM webhooks.endpoint WHERE account_id = ?";

    private final WebhookDatabase database;
    private final WebhookSecrets secrets;

    public Webhooks(final WebhookDatabase database, final WebhookSecrets secrets) {
        this.database = database;
        this.secrets = secrets;
    }

    /**
     * Registers an endpoint and returns it with its secret. A retry with the same request id does not create a second
     * one.
     */
    public CompletableFuture<ObjectNode> register(
            final Caller caller,
            final GatewayRequestId request,
            final String url,
            final List<String> events,
            final long fromSequence) {
        final long account = caller.account();
        final UUID requestId = new UUID(request.high(), request.low());
        return database.run(connection -> {
            ArchivedPeriods.read(connection, account).requireEventsFrom(fromSequence);
            connection.setAutoCommit(false);
            Sql.execute(connection, "SELECT pg_advisory_xact_lock(hashtext('webhooks'), hashint8(?))", account);
            Sql.change(
                    connection,
                    INSERT,
                    account,
                    requestId,
                    caller.apiKeyId(),
                    generation(caller),
                    url,
                    events.toArray(String[]::new),
                    fromSequence,
                    account,
                    MAX_PER_ACCOUNT);
            final ObjectNode webhook = Sql.find(
                    connection,
                    OF_ACCOUNT + " AND request_id = ?",
                    row -> Webhook.toJson(row).put("secret", secrets.text(Webhook.of(row))),
                    account,
                    requestId);
            Sql.commit(connection);
            if (webhook == null) {
                throw ApiError.conflict(
                        "TOO_MANY_WEBHOOKS", "an account can have " + MAX_PER_ACCOUNT + " webhooks: delete one");
            }
            return webhook;
        });
    }

    public CompletableFuture<ObjectNode> list(final long account) {
        return database.run(connection -> {
            final ObjectNode json = Json.ofAccount(account);
            json.putArray("webhooks")
                    .addAll(Sql.list(connection, OF_ACCOUNT + " ORDER BY webhook_id", Webhook::toJson, account));
            return json;
        });
    }

    public CompletableFuture<ObjectNode> pause(final Caller caller, final long id) {
        return update(caller, id, "status = 'paused'");
    }

    /** Resumes delivery where it stopped, and binds the webhook to the caller's API key. */
    public CompletableFuture<ObjectNode> resume(final Caller caller, final long id) {
        return update(
                caller,
                id,
                "status = 'active', failures = 0, owner_notified = false, due_at = now(),"
                        + " api_key_id = ?, key_generation = ?",
                caller.apiKeyId(),
                generation(caller));
    }

    /** Schedules a test message ahead of any pending events. */
    public CompletableFuture<ObjectNode> test(final Caller caller, final long id) {
        return update(caller, id, "test_id = ?, due_at = now()", "test_" + UUID.randomUUID());
    }

    public CompletableFuture<ObjectNode> replay(final Caller caller, final long id, final long fromSequence) {
        return database.run(connection -> ArchivedPeriods.read(connection, caller.account()))
                .thenCompose(archived -> {
                    archived.requireEventsFrom(fromSequence);
                    return update(
                            caller,
                            id,
                            "position = " + POSITION + ", first_trade = 0, rewound = true, due_at = now()",
                            fromSequence);
                });
    }

    public CompletableFuture<ObjectNode> delete(final Caller caller, final long id) {
        return change(caller, id, "DELETE FROM webhooks.endpoint").thenApply(json -> json.put("status", "deleted"));
    }

    private CompletableFuture<ObjectNode> update(
            final Caller caller, final long id, final String columns, final Object... values) {
        return change(caller, id, "UPDATE webhooks.endpoint SET " + columns, values);
    }

    private CompletableFuture<ObjectNode> change(
            final Caller caller, final long id, final String statement, final Object... values) {
        return database.run(connection -> {
            final ObjectNode webhook = Sql.find(
                    connection,
                    statement + " WHERE account_id = ? AND webhook_id = ? RETURNING *",
                    Webhook::toJson,
                    Stream.concat(Stream.of(values), Stream.of(caller.account(), id))
                            .toArray());
            if (webhook == null) {
                throw ApiError.notFound("UNKNOWN_WEBHOOK", "the account has no webhook " + id);
            }
            return webhook;
        });
    }

    private static int generation(final Caller caller) {
        return caller.key() == null ? 0 : caller.key().generation();
    }
}
