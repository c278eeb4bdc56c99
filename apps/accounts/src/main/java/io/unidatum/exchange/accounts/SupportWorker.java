package io.unidatum.exchange.accounts;

import io.unidatum.exchange.accounts.SupportRequests.Kind;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes second-factor resets, e-mail changes and account closures requested by support or by the owner.
 *
 * <p>The owner is notified first and can cancel the request during the same waiting period that applies to a new
 * withdrawal address. All state is in the database, so any instance can continue a request. Thread safe.
 */
final class SupportWorker implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(SupportWorker.class);
    private static final String SUBJECT = "Your account is about to change";
    private static final int MAX_EMAIL_CHANGES = 5;
    private static final Duration LIMIT_WINDOW = Duration.ofDays(1);
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final String READ = "SELECT request_id, person_id, kind, email, dust FROM support_request WHERE ";
    /**
     * Selects an approved request whose owner must be notified. The owner is notified again after a restore, which may
     * have lost a cancellation. The order is random so that a failing notification does not block others.
     */
    private static final String APPROVED = READ + """
        approved_by IS NOT NULL AND ended_at IS NULL AND told_in IS DISTINCT FROM this_database()
        ORDER BY random() LIMIT 1 FOR UPDATE SKIP LOCKED
        """;
    /** Claims a due request by postponing it for a minute, so other instances skip it and a failure is retried. */
    private static final String DUE = """
        UPDATE support_request SET effective_at = now() + interval '1 minute' WHERE request_id = (
          SELECT request_id FROM support_request WHERE effective_at <= now() AND ended_at IS NULL
            AND told_in = this_database()
          ORDER BY request_id LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING request_id, person_id, kind, email, dust
        """;

    private final AccountsContext context;
    private final PeopleDatabase database;
    private final AttemptLimiter attempts;
    private final SecurityNotifier notifier;
    private final UserKeys keys;
    private final SecondFactors factors;
    private final VerificationLinks links;
    private final AccountCloser closer;
    private final MailQueue mails;
    private final ScheduledExecutorService worker =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("accounts-support"));

    private long completeNs = System.nanoTime();

    private record Case(long id, long person, Kind kind, String email, FundAmounts dust) {}

    SupportWorker(
            final AccountsContext context,
            final PeopleDatabase database,
            final AttemptLimiter attempts,
            final SecurityNotifier notifier,
            final UserKeys keys,
            final SecondFactors factors,
            final VerificationLinks links,
            final AccountCloser closer,
            final MailQueue mails) {
        this.context = context;
        this.database = database;
        this.attempts = attempts;
        this.notifier = notifier;
        this.keys = keys;
        this.factors = factors;
        this.links = links;
        this.closer = closer;
        this.mails = mails;
    }

    /** Starts processing requests. Withdrawal and webhook notifications run on the same thread. */
    SupportWorker start(final WithdrawalMail withdrawals) {
        schedule(new LockedLogins(context, database, mails)::doNext);
        schedule(withdrawals::queueNext);
        schedule(new DisabledWebhooks(context, database, mails)::queueNext);
        schedule(() -> database.run(this::announce));
        schedule(this::executeNext);
        schedule(this::completeClosures);
        return this;
    }

    private static void quietly(final Runnable work) {
        try {
            work.run();
        } catch (final RequestRefusal ex) {
            // PostgreSQL or the cluster is unavailable; retry on the next run.
        } catch (final RuntimeException ex) {
            LOGGER.error("event=support_failed", ex);
        }
    }

    /** Schedules a periodic task. Each run calls it until it reports that no work remains. */
    private void schedule(final BooleanSupplier work) {
        final Runnable all = () -> {
            while (database.isReady() && work.getAsBoolean()) {
                // Continue with the next item.
            }
        };
        final long pollMs = context.pollInterval.toMillis();
        worker.scheduleWithFixedDelay(() -> quietly(all), pollMs, pollMs, TimeUnit.MILLISECONDS);
    }

    /** Completes closures at the start and every ten minutes. A failure is retried on the next poll. */
    private boolean completeClosures() {
        if (System.nanoTime() - completeNs >= 0) {
            closer.completeClosures();
            completeNs = System.nanoTime() + REPEAT_NS;
        }
        return false;
    }

    /** Submits a request from an authenticated owner. Returns the e-mail text in development mode, otherwise null. */
    String submit(final Person person, final Kind kind, final String email, final FundAmounts dust) {
        if (email != null) {
            // Rate limited: the response reveals whether an address is registered, and a third party may get e-mail.
            attempts.take("new address " + person.id(), MAX_EMAIL_CHANGES, LIMIT_WINDOW);
        }
        return database.run(connection -> {
            if (email != null) {
                SupportRequests.requireFree(connection, email);
            }
            final long id = Sql.find(
                    connection,
                    "INSERT INTO support_request (person_id, account, kind, email, dust, asked_by, approved_by)"
                            + " VALUES (?, ?, ?, ?, ?, 'owner', 'owner') RETURNING request_id",
                    row -> row.getLong(1),
                    person.id(),
                    person.account(),
                    kind.text(),
                    email,
                    dust.toString());
            return announce(connection, person, new Case(id, person.id(), kind, email, dust));
        });
    }

    List<PendingEmail> pendingEmails(final Person person) {
        return PendingEmail.list(database, person);
    }

    private boolean announce(final Connection connection) throws SQLException {
        final Case next = Sql.find(connection, APPROVED, SupportWorker::read);
        if (next == null) {
            return false;
        }
        final Person person = Person.find(connection, next.person());
        try {
            show(announce(connection, person, next));
        } catch (final RequestRefusal ex) {
            // Continue if the owner cannot be e-mailed at all: the request may be to replace an invalid address.
            if (ex.status() != 400 && !context.mailServer().isEmpty()) {
                throw ex;
            }
            mails.giveUp(person.email(), SUBJECT, ex.getMessage());
        }
        return true;
    }

    private String announce(final Connection connection, final Person person, final Case it) throws SQLException {
        final String token = Tokens.random();
        Sql.change(
                connection,
                "UPDATE support_request SET effective_at = now() + ? * interval '1 second', stop_hash = ?,"
                        + " told_in = this_database() WHERE request_id = ?",
                context.addressWait.toSeconds(),
                Tokens.hash(token),
                it.id());
        final String what =
                switch (it.kind()) {
                    case SECOND_FACTOR ->
                        "The authenticator app, recovery codes and passkeys of your account will be removed ";
                    case EMAIL -> "The e-mail address of your account will be replaced by " + it.email() + " ";
                    case CLOSE -> describeClosing(it.dust());
                };
        return notifier.notifyWithUndo(
                connection,
                person,
                SUBJECT,
                what + context.describeWaitingPeriod()
                        + (it.kind() == Kind.CLOSE ? ", but not while it is blocked" : "")
                        + ". All your sessions and API keys will end. You can stop this until "
                        + (it.kind() == Kind.EMAIL ? "the new address is confirmed." : "then."),
                token);
    }

    private static String describeClosing(final FundAmounts dust) {
        return (dust.isEmpty() ? "" : "You give up " + dust + ", which is too little to withdraw. ")
                + "If it has no money by then, your account will be closed and your log-in data erased ";
    }

    private boolean executeNext() {
        final Case due = database.find(DUE, SupportWorker::read);
        if (due == null) {
            return false;
        }
        final Person person = database.run(connection -> Person.find(connection, due.person()));
        String result = "done";
        try {
            switch (due.kind()) {
                case SECOND_FACTOR -> {
                    keys.revokeAll(person);
                    factors.removeAll(person);
                }
                case EMAIL -> {
                    show(links.move(person, due.email()));
                    result = "a link was sent to the new address";
                }
                case CLOSE -> closer.close(person, due.dust());
            }
        } catch (final RequestRefusal ex) {
            if (ex.status() >= 500) {
                throw ex;
            }
            if (ex.isFor(RejectReason.ACCOUNT_BLOCKED)) {
                // A block may end. The request stays open, and its claim makes it due again in a minute.
                return true;
            }
            result = ex.getMessage();
            final String text = "Your request was not carried out: " + result + ".\n";
            database.run(connection -> mails.notifyUser(connection, person, "Your account", text));
        }
        final String outcome = result;
        database.change(
                "UPDATE support_request SET ended_at = now(), effective_at = now(), result = ?, email = NULL"
                        + " WHERE request_id = ?",
                outcome,
                due.id());
        LOGGER.info("event=support_request_ended request={} result=\"{}\"", due.id(), outcome);
        return true;
    }

    /** Logs an e-mail in development mode, because there is no response to return it in. */
    private static void show(final String message) {
        if (message != null) {
            LOGGER.info("event=mail_shown text=\"{}\"", message);
        }
    }

    private static Case read(final java.sql.ResultSet row) throws SQLException {
        return new Case(
                row.getLong(1),
                row.getLong(2),
                Kind.of(row.getString(3)),
                row.getString(4),
                FundAmounts.parse(row.getString(5)));
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
