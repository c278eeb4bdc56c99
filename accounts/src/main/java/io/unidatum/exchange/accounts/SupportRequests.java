package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;

/**
 * Customers as support finds them, and what it asks for them. One person asks and another approves; {@code exchange
 * accounts} then tells the owner, waits and does it. Thread safe.
 */
public final class SupportRequests {
    private static final int MOST = 100;
    private static final String CUSTOMERS = """
            SELECT coalesce(p.account, 0), p.email, p.created_at, p.totp_secret IS NOT NULL,
              (SELECT count(*) FROM people.passkey k WHERE k.person_id = p.person_id),
              (SELECT count(*) FROM people.market_key k WHERE k.person_id = p.person_id AND is_session
                AND ended_at IS NULL AND expires_at > now()),
              (SELECT count(*) FROM people.market_key k WHERE k.person_id = p.person_id AND NOT is_session
                AND ended_at IS NULL AND coalesce(expires_at > now(), true))
            FROM people.person p WHERE p.account::text = ? OR strpos(p.email_key, ?) > 0
            ORDER BY p.email_key = ? OR p.account::text = ? DESC, p.email_key LIMIT""" + " " + MOST;
    private static final String SERVES_PEOPLE = "SELECT to_regclass('people.support_request') IS NOT NULL";
    private static final String REQUESTS = """
            SELECT request_id, account, kind, email, reason, asked_by, asked_at, approved_by, effective_at, result
            FROM people.support_request WHERE ended_at IS NULL AND ? = '' OR account::text = ?
            ORDER BY approved_by IS NULL AND ended_at IS NULL DESC, request_id DESC LIMIT""" + " " + MOST;
    private static final String ASK = """
            INSERT INTO people.support_request (person_id, account, kind, email, reason, asked_by, approved_by)
            SELECT person_id, account, ?, ?, ?, ?, ? FROM people.person WHERE account = ? RETURNING request_id""";

    private final DataSource database;

    /** Constructs with the database of {@code exchange accounts}. */
    public SupportRequests(final DataSource database) {
        this.database = database;
    }

    /**
     * Somebody who signed up.
     *
     * @param account 0 while the operator has to decide.
     */
    public record Customer(
            long account, String email, Instant since, boolean app, int passkeys, int sessions, int keys) {}

    /** What support can do for somebody. */
    public enum Kind {
        /** Removes passkeys, authenticator app and recovery codes. */
        SECOND_FACTOR("second-factor"),
        /** Replaces the e-mail address. */
        EMAIL("email"),
        /** Closes the account and erases its owner. */
        CLOSE("close");

        private final String text;

        Kind(final String text) {
            this.text = text;
        }

        /** As people read it. */
        public String text() {
            return text;
        }

        static Kind of(final String text) {
            for (final Kind kind : values()) {
                if (kind.text.equals(text)) {
                    return kind;
                }
            }
            throw new IllegalArgumentException(text);
        }
    }

    /**
     * What was asked for.
     *
     * @param email the new address, if it is one.
     * @param approvedBy who approved it; null: nobody yet.
     * @param effectiveAt when it takes effect; null: the owner has not been told yet.
     * @param result what came of it; null while it is open.
     */
    public record Request(
            long id,
            long account,
            Kind kind,
            String email,
            String reason,
            String askedBy,
            Instant askedAt,
            String approvedBy,
            Instant effectiveAt,
            String result) {}

    /** What somebody is known by, however the address is typed: {@code people.person.email_key}. */
    public static String keyOf(final String email) {
        return Person.keyOf(email);
    }

    /**
     * Finds customers.
     *
     * @param text an account's number, or an e-mail address or a part of it.
     * @return at most 100, an exact match first.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public List<Customer> find(final String text) throws SQLException {
        final String key = Person.keyOf(text);
        return run(connection -> Sql.list(
                connection,
                CUSTOMERS,
                row -> new Customer(
                        row.getLong(1),
                        row.getString(2),
                        row.getTimestamp(3).toInstant(),
                        row.getBoolean(4),
                        row.getInt(5),
                        row.getInt(6),
                        row.getInt(7)),
                key,
                key,
                key,
                key));
    }

    /**
     * Lists requests: those that wait for approval, then the others, the latest first.
     *
     * @param account whose, as text; empty: all that are open.
     * @return at most 100; none where people are not served.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public List<Request> list(final String account) throws SQLException {
        return run(connection -> !Sql.is(connection, SERVES_PEOPLE)
                ? List.of()
                : Sql.list(connection, REQUESTS, SupportRequests::read, account, account));
    }

    private static Request read(final ResultSet row) throws SQLException {
        return new Request(
                row.getLong(1),
                row.getLong(2),
                Kind.of(row.getString(3)),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                time(row.getTimestamp(7)),
                row.getString(8),
                time(row.getTimestamp(9)),
                row.getString(10));
    }

    private static Instant time(final java.sql.Timestamp time) {
        return time == null ? null : time.toInstant();
    }

    /**
     * Checks a new address.
     *
     * @return the address as mail servers know it.
     * @throws Refusal if it is none, or somebody has it.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public String checkNew(final String email) throws SQLException {
        final String address = Person.checkEmail(email);
        return run(connection -> {
            requireFree(connection, address);
            return address;
        });
    }

    /** Refuses an address that somebody has. */
    static void requireFree(final Connection connection, final String email) throws SQLException {
        if (Sql.is(connection, "SELECT EXISTS (SELECT FROM people.person WHERE email_key = ?)", Person.keyOf(email))) {
            throw new Refusal(409, "EMAIL_TAKEN", "this e-mail address already has an account");
        }
    }

    /**
     * Asks for something.
     *
     * @param email the new address, else null.
     * @param approvedBy who has approved it; null: somebody still has to.
     * @return the request's number.
     * @throws Refusal if nobody has this account.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public long ask(
            final long account,
            final Kind kind,
            final String email,
            final String reason,
            final String askedBy,
            final String approvedBy)
            throws SQLException {
        final Long id = run(connection -> Sql.find(
                connection, ASK, row -> row.getLong(1), kind.text(), email, reason, askedBy, approvedBy, account));
        if (id == null) {
            throw new Refusal(404, "UNKNOWN_PERSON", "nobody signed up for account " + account);
        }
        return id;
    }

    /**
     * Approves a request of somebody else.
     *
     * @throws Refusal if it waits for nobody, or for somebody else.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public void approve(final long id, final String by) throws SQLException {
        final int approved = run(connection -> Sql.change(
                connection,
                "UPDATE people.support_request SET approved_by = ?"
                        + " WHERE request_id = ? AND approved_by IS NULL AND ended_at IS NULL AND asked_by <> ?",
                by,
                id,
                by));
        if (approved == 0) {
            throw new Refusal(
                    409,
                    "NOT_WAITING",
                    "request " + id + " is not waiting for approval, or it is your own: another "
                            + "person must approve it");
        }
    }

    /**
     * Ends a request that has not taken effect.
     *
     * @throws Refusal if it has ended.
     * @throws SQLException if PostgreSQL cannot be used.
     */
    public void reject(final long id, final String by) throws SQLException {
        final int rejected = run(connection -> Sql.change(
                connection,
                "UPDATE people.support_request SET ended_at = now(), result = ?, email = NULL"
                        + " WHERE request_id = ? AND ended_at IS NULL",
                "rejected by " + by,
                id));
        if (rejected == 0) {
            throw new Refusal(409, "NOT_WAITING", "request " + id + " is not open");
        }
    }

    private <T> T run(final Database.Work<T> work) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return work.run(connection);
        }
    }
}
