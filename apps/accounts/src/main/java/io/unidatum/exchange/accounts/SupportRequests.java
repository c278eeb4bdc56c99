package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;

/**
 * Looks up customers and records support requests for them. One operator submits a request and another approves it;
 * {@code exchange accounts} then notifies the owner and executes it after the waiting period. Thread safe.
 */
public final class SupportRequests {
    private static final int MAX_RESULTS = 100;
    private static final String CUSTOMERS = """
            SELECT coalesce(p.account, 0), p.email, p.created_at, p.totp_secret IS NOT NULL,
              (SELECT count(*) FROM people.passkey k WHERE k.person_id = p.person_id),
              (SELECT count(*) FROM people.market_key k WHERE k.person_id = p.person_id AND is_session
                AND ended_at IS NULL AND expires_at > now()),
              (SELECT count(*) FROM people.market_key k WHERE k.person_id = p.person_id AND NOT is_session
                AND ended_at IS NULL AND coalesce(expires_at > now(), true))
            FROM people.person p WHERE p.account::text = ? OR strpos(p.email_key, ?) > 0
            ORDER BY p.email_key = ? OR p.account::text = ? DESC, p.email_key LIMIT""" + " " + MAX_RESULTS;
    private static final String HAS_PEOPLE_SCHEMA = "SELECT to_regclass('people.support_request') IS NOT NULL";
    private static final String REQUESTS = """
            SELECT request_id, account, kind, email, reason, asked_by, asked_at, approved_by, effective_at, result,
              CASE WHEN kind = 'close' AND ended_at IS NULL THEN (SELECT min(account_id) FROM public.accounts
                WHERE (account_id = account OR master_account = account) AND status = 2) END
            FROM people.support_request WHERE ended_at IS NULL AND ? = '' OR account::text = ?
            ORDER BY approved_by IS NULL AND ended_at IS NULL DESC, request_id DESC LIMIT""" + " " + MAX_RESULTS;
    private static final String INSERT_REQUEST = """
            INSERT INTO people.support_request (person_id, account, kind, email, dust, reason, asked_by, approved_by)
            SELECT person_id, account, ?, ?, ?, ?, ?, ? FROM people.person WHERE account = ? RETURNING request_id""";

    private final DataSource database;

    /** Creates an instance on the database that {@code exchange accounts} uses. */
    public SupportRequests(final DataSource database) {
        this.database = database;
    }

    /**
     * A registered customer.
     *
     * @param account the account number, or 0 while the operator's decision is pending.
     */
    public record Customer(
            long account, String email, Instant since, boolean app, int passkeys, int sessions, int keys) {}

    /** The type of a support request. */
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

        /** Returns the name that is displayed and stored in the database. */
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
     * A support request.
     *
     * @param email the new address of an e-mail change, otherwise null.
     * @param approvedBy the approver, or null if it is not yet approved.
     * @param effectiveAt the time it takes effect, or null until the owner has been notified.
     * @param result the outcome, or null while it is open.
     * @param blockedAccount the account whose block holds up this request to close; 0 if there is none.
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
            String result,
            long blockedAccount) {}

    /** Normalises an e-mail address into the lookup key {@code people.person.email_key}. */
    public static String keyOf(final String email) {
        return EmailAddresses.keyOf(email);
    }

    /**
     * Searches for customers.
     *
     * @param text an account number, or all or part of an e-mail address.
     * @return at most 100 customers, with an exact match first.
     * @throws SQLException on a database error.
     */
    public List<Customer> find(final String text) throws SQLException {
        final String key = EmailAddresses.keyOf(text);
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
     * Lists requests, newest first, with those awaiting approval at the top.
     *
     * @param account an account number, or an empty string for all open requests.
     * @return at most 100 requests; none if the accounts service has never been set up.
     * @throws SQLException on a database error.
     */
    public List<Request> list(final String account) throws SQLException {
        return run(connection -> !Sql.is(connection, HAS_PEOPLE_SCHEMA)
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
                row.getString(10),
                row.getLong(11));
    }

    private static Instant time(final java.sql.Timestamp time) {
        return time == null ? null : time.toInstant();
    }

    /**
     * Returns a firm's funds, once the ledger has stored an event.
     *
     * @throws RequestRefusal if the ledger is behind.
     * @throws SQLException on a database error.
     */
    public FirmFunds funds(final long master, final long sequence) throws SQLException {
        return run(connection -> {
            Firms.await(() -> LedgerProgress.request(connection, sequence) >= sequence);
            return FirmFunds.read(connection, master);
        });
    }

    /**
     * Returns whether a registered customer owns an account.
     *
     * @throws SQLException on a database error.
     */
    public boolean hasOwner(final long account) throws SQLException {
        return run(connection -> Sql.is(connection, HAS_PEOPLE_SCHEMA)
                && Sql.is(connection, "SELECT EXISTS (SELECT FROM people.person WHERE account = ?)", account));
    }

    /**
     * Validates a new e-mail address.
     *
     * @return the address in its ASCII form.
     * @throws RequestRefusal if it is invalid or already registered.
     * @throws SQLException on a database error.
     */
    public String checkNew(final String email) throws SQLException {
        final String address = EmailAddresses.check(email);
        return run(connection -> {
            requireFree(connection, address);
            return address;
        });
    }

    /** Throws if the e-mail address is already registered. */
    static void requireFree(final Connection connection, final String email) throws SQLException {
        if (Sql.is(
                connection,
                "SELECT EXISTS (SELECT FROM people.person WHERE email_key = ?)",
                EmailAddresses.keyOf(email))) {
            throw new RequestRefusal(409, "EMAIL_TAKEN", "this e-mail address already has an account");
        }
    }

    /**
     * Submits a support request, with the dust that the owner gives up if it closes the account.
     *
     * @param email the new address of an e-mail change, otherwise null.
     * @param approvedBy the approver, or null if approval is still needed.
     * @return the request id.
     * @throws RequestRefusal if no registered user owns the account.
     * @throws SQLException on a database error.
     */
    public long submit(
            final long account,
            final Kind kind,
            final String email,
            final FundAmounts dust,
            final String reason,
            final String askedBy,
            final String approvedBy)
            throws SQLException {
        final Long id = run(connection -> Sql.find(
                connection,
                INSERT_REQUEST,
                row -> row.getLong(1),
                kind.text(),
                email,
                dust.toString(),
                reason,
                askedBy,
                approvedBy,
                account));
        if (id == null) {
            throw new RequestRefusal(404, "UNKNOWN_PERSON", "no registered customer owns account " + account);
        }
        return id;
    }

    /**
     * Approves another operator's request.
     *
     * @throws RequestRefusal if it is not awaiting approval, or the approver submitted it.
     * @throws SQLException on a database error.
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
            throw new RequestRefusal(
                    409,
                    "NOT_WAITING",
                    "request " + id + " is not waiting for approval, or it is your own: another "
                            + "person must approve it");
        }
    }

    /**
     * Rejects a request that has not yet taken effect.
     *
     * @throws RequestRefusal if it is not open.
     * @throws SQLException on a database error.
     */
    public void reject(final long id, final String by) throws SQLException {
        final int rejected = run(connection -> Sql.change(
                connection,
                "UPDATE people.support_request SET ended_at = now(), result = ?, email = NULL"
                        + " WHERE request_id = ? AND ended_at IS NULL",
                "rejected by " + by,
                id));
        if (rejected == 0) {
            throw new RequestRefusal(409, "NOT_WAITING", "request " + id + " is not open");
        }
    }

    private <T> T run(final PeopleDatabase.Work<T> work) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return work.run(connection);
        }
    }
}
