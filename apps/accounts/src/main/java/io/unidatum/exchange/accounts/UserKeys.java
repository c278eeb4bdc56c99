package io.unidatum.exchange.accounts;

import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages users' login sessions and API keys, both of which are API keys in the cluster's state. The id of a revoked or
 * expired key is reused with a new generation, so that the state does not grow with every login. Thread safe.
 */
final class UserKeys {
    private static final int MAX_KEYS = 50;

    /** Every node verifies the signatures of the commands that create and revoke a key, which delays matching. */
    private static final int MAX_NEW_KEYS = 300;

    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(5);
    private static final String ENDED =
            "(ended_at IS NOT NULL OR coalesce(expires_at < now() - interval '1 minute', false))";
    private static final String LIVE = " WHERE person_id = ? AND NOT " + ENDED;
    private static final String FREE = "SELECT key_id, generation FROM market_key WHERE person_id = ? AND " + ENDED
            + " AND account = ? ORDER BY key_id LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final String PUT = """
        INSERT INTO market_key (key_id, person_id, account, generation, is_session, token_hash, label, may_trade,
          may_withdraw, networks, expires_at, stop_hash)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (key_id) DO UPDATE SET generation = excluded.generation, is_session = excluded.is_session,
          token_hash = excluded.token_hash, label = excluded.label, may_trade = excluded.may_trade,
          may_withdraw = excluded.may_withdraw, networks = excluded.networks, created_at = now(),
          expires_at = excluded.expires_at, stop_hash = excluded.stop_hash, ended_at = NULL
        """;
    private static final String READ =
            "SELECT key_id, account, generation, may_trade, may_withdraw, expires_at, networks,"
                    + " label, created_at, is_session FROM market_key";

    private static final Logger LOGGER = LoggerFactory.getLogger(UserKeys.class);

    private final SecureRandom random = new SecureRandom();
    private final PeopleDatabase database;
    private final KeyCommands commands;
    private final SecurityNotifier notifier;

    /** A session or API key with the details that are shown to its owner. */
    record Listed(KeyTerms terms, String label, Instant createdAt, boolean isSession) {}

    /**
     * The parameters of a key to be created.
     *
     * @param account the user's master account or one of its sub-accounts.
     * @param token the session token, or null for an API key.
     * @param networks the networks from which it is accepted; empty allows all.
     * @param expiresAt the expiry time, or null if it never expires.
     */
    record KeyRequest(
            long account,
            String token,
            String label,
            boolean mayTrade,
            boolean mayWithdraw,
            String networks,
            Instant expiresAt) {}

    UserKeys(final PeopleDatabase database, final KeyCommands commands, final SecurityNotifier notifier) {
        this.database = database;
        this.commands = commands;
        this.notifier = notifier;
    }

    /** A newly created key. The message is the notification text in development mode, otherwise null. */
    record CreatedKey(KeyTerms terms, String message) {}

    /**
     * Starts a session. If the user is at the session limit or the exchange is at its key limit, the user's oldest
     * session is revoked, so that the user can still log in to cancel orders and withdraw funds.
     */
    KeyTerms begin(final Person person, final KeyRequest request) {
        list(person).stream().filter(Listed::isSession).skip(MAX_KEYS - 1).forEach(session -> revoke(session.terms()));
        try {
            return create(person, request, null);
        } catch (final RequestRefusal ex) {
            if (!ex.isFor(RejectReason.API_KEY_CAPACITY)) {
                throw ex;
            }
            final Listed oldest = list(person).stream()
                    .filter(key -> key.isSession() && key.terms().account() == request.account())
                    .reduce((newer, older) -> older)
                    .orElseThrow(() -> ex);
            revoke(oldest.terms());
            return create(person, request, null);
        }
    }

    /** Replaces a session with one for another of the user's accounts, keeping the expiry time. */
    KeyTerms move(final Person person, final String token, final long account, final String newToken) {
        final Listed old = session(token);
        countNewKey(person);
        final boolean isMaster = account == person.account();
        final KeyTerms moved = create(
                person,
                new KeyRequest(
                        account,
                        newToken,
                        old.label(),
                        true,
                        isMaster,
                        "",
                        old.terms().expiresAt()),
                null);
        try {
            // Look up the old session again: a concurrent revocation of all keys may have missed the new one.
            revoke(session(token).terms());
        } catch (final RequestRefusal ex) {
            revoke(moved);
            throw ex;
        }
        return moved;
    }

    private Listed session(final String token) {
        final Listed session =
                database.find(READ + " WHERE token_hash = ? AND NOT " + ENDED, UserKeys::read, Tokens.hash(token));
        if (session == null) {
            throw new RequestRefusal(401, "NOT_LOGGED_IN", "log in first");
        }
        return session;
    }

    /** Creates an API key and notifies its owner. */
    CreatedKey createApiKey(final Person person, final KeyRequest request, final List<SpendingLimit> limits) {
        countNewKey(person);
        final String token = Tokens.random();
        final KeyTerms key = create(person, request, token);
        try {
            // The secret is not disclosed until all limits are in place.
            limits.forEach(limit -> commands.limit(key, limit));
            final String may = request.mayWithdraw() ? " It can withdraw." : request.mayTrade() ? " It can trade." : "";
            final String accountLabel = key.account() == person.account() ? "account" : "sub-account " + key.account();
            final String message = database.run(connection -> notifier.notifyWithUndo(
                    connection,
                    person,
                    "New API key",
                    "An API key was created for your " + accountLabel + ": " + SecurityNotifier.quote(request.label())
                            + "." + may,
                    token));
            return new CreatedKey(key, message);
        } catch (final RequestRefusal ex) {
            revoke(key);
            throw ex;
        }
    }

    /** Logging in does not count, so that a user at this limit can still cancel orders and revoke keys. */
    private void countNewKey(final Person person) {
        new AttemptLimiter(database).take("keys " + person.id(), MAX_NEW_KEYS, LIMIT_WINDOW);
    }

    /**
     * Creates a key, with a free id if there is one. The cluster may know a later generation of that id, after a
     * restore of the database or an operator's change. It then refuses the key, which gets a new id instead.
     */
    private KeyTerms create(final Person person, final KeyRequest request, final String stopToken) {
        try {
            return create(person, request, stopToken, true);
        } catch (final RequestRefusal ex) {
            if (!ex.isFor(RejectReason.API_KEY_REVOKED)) {
                throw ex;
            }
            return create(person, request, stopToken, false);
        }
    }

    /** Creates a key in the database first, so that every key in the cluster can be listed and revoked. */
    private KeyTerms create(
            final Person person, final KeyRequest request, final String stopToken, final boolean reusesId) {
        final KeyTerms key = database.run(connection -> {
            // Lock the user's row, so that concurrent requests cannot exceed the key limit.
            Sql.change(connection, "UPDATE person SET email = email WHERE person_id = ?", person.id());
            final int live = Sql.find(
                    connection,
                    "SELECT count(*) FROM market_key" + LIVE + " AND NOT is_session AND account = ?",
                    row -> row.getInt(1),
                    person.id(),
                    request.account());
            if (request.token() == null && live >= MAX_KEYS) {
                throw new RequestRefusal(
                        409, "TOO_MANY_KEYS", "this account has " + MAX_KEYS + " API keys: revoke some first");
            }
            final long[] free = reusesId
                    ? Sql.find(
                            connection,
                            FREE,
                            row -> new long[] {row.getLong(1), row.getLong(2)},
                            person.id(),
                            request.account())
                    : null;
            final long now = Instant.now().getEpochSecond();
            final KeyTerms terms = new KeyTerms(
                    free == null ? random.nextLong(1, Long.MAX_VALUE) : free[0],
                    request.account(),
                    free == null ? now : Math.max(now, free[1] + 1),
                    request.mayTrade(),
                    request.mayWithdraw(),
                    request.expiresAt(),
                    request.networks());
            put(connection, person, request, terms, stopToken);
            return terms;
        });
        try {
            commands.set(key, true);
            requireSamePassword(person);
        } catch (final RequestRefusal ex) {
            if (ex.isFor(RejectReason.API_KEY_CAPACITY)) {
                // The cluster never stored this key. Delete its row, so that later requests reuse the id of a key that
                // the cluster does store, which needs no additional capacity.
                database.change("DELETE FROM market_key WHERE key_id = ?", key.id());
            } else {
                revoke(key);
            }
            if (ex.isFor(RejectReason.API_KEY_REVOKED)) {
                // The id would be refused again, and its row holds the token that the next attempt needs.
                database.change(
                        "DELETE FROM market_key WHERE key_id = ? AND generation = ?", key.id(), key.generation());
            }
            throw ex;
        }
        return key;
    }

    /** A change or removal of the password revokes all keys, but misses a key that is still being created. */
    private void requireSamePassword(final Person person) {
        final Person now = database.run(connection -> Person.find(connection, person.id()));
        if (now == null || !Objects.equals(now.passwordHash(), person.passwordHash())) {
            throw new RequestRefusal(401, "NOT_LOGGED_IN", "the password has just changed: log in again");
        }
    }

    private static void put(
            final Connection connection,
            final Person person,
            final KeyRequest request,
            final KeyTerms terms,
            final String stopToken)
            throws SQLException {
        Sql.change(
                connection,
                PUT,
                terms.id(),
                person.id(),
                terms.account(),
                terms.generation(),
                request.token() != null,
                request.token() == null ? null : Tokens.hash(request.token()),
                request.label(),
                terms.mayTrade(),
                terms.mayWithdraw(),
                terms.networks(),
                terms.expiresAt(),
                stopToken == null ? null : Tokens.hash(stopToken));
    }

    /** Returns the user's active sessions and API keys, newest first. */
    List<Listed> list(final Person person) {
        return database.list(READ + LIVE + " ORDER BY created_at DESC", UserKeys::read, person.id());
    }

    private static Listed read(final ResultSet row) throws SQLException {
        final Instant end =
                row.getTimestamp(6) == null ? null : row.getTimestamp(6).toInstant();
        final KeyTerms terms = new KeyTerms(
                row.getLong(1),
                row.getLong(2),
                row.getLong(3),
                row.getBoolean(4),
                row.getBoolean(5),
                end,
                row.getString(7));
        return new Listed(terms, row.getString(8), row.getTimestamp(9).toInstant(), row.getBoolean(10));
    }

    /**
     * Revokes a key. The cluster is updated first, which propagates the revocation to all gateways, so this works even
     * if the database is unavailable.
     */
    void revoke(final KeyTerms key) {
        commands.set(key, false);
        try {
            database.change(
                    "UPDATE market_key SET ended_at = now(), token_hash = NULL WHERE key_id = ? AND generation = ?",
                    key.id(),
                    key.generation());
        } catch (final RequestRefusal ex) {
            // The key stays listed until it expires, but the cluster has already revoked it.
            LOGGER.warn("event=end_of_key_not_noted key={}", key.id());
        }
    }

    /** Revokes one of the user's sessions or API keys by its id. */
    void revoke(final Person person, final long id) {
        final Listed ended = list(person).stream()
                .filter(key -> key.terms().id() == id)
                .findFirst()
                .orElseThrow(() -> new RequestRefusal(404, "UNKNOWN_KEY", "you have no such session or key"));
        revoke(ended.terms());
        if (!ended.isSession()) {
            final String what = "An API key was revoked: " + SecurityNotifier.quote(ended.label()) + ".";
            database.run(connection -> {
                notifier.inform(connection, person, "API key revoked", what);
                return null;
            });
        }
    }

    /**
     * Clears the user's session tokens. Call this before revoking all keys, so that no session can escape by switching
     * accounts.
     */
    static void clearSessionTokens(final PeopleDatabase database, final Person person) {
        database.change("UPDATE market_key SET token_hash = NULL WHERE person_id = ?", person.id());
    }

    /** Revokes all of the user's sessions and API keys, including those of sub-accounts. */
    void revokeAll(final Person person) {
        clearSessionTokens(database, person);
        list(person).forEach(key -> revoke(key.terms()));
    }
}
