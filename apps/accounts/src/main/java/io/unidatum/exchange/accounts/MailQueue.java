package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import jakarta.mail.MessagingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A transactional outbox for e-mail. Messages are queued in the database and sent by background threads, so a slow mail
 * server does not delay requests, and a change commits atomically with its notification. Thread safe.
 */
final class MailQueue implements AutoCloseable {
    /** The second thread keeps mail flowing while the server spends minutes filtering one message. */
    private static final int THREADS = 2;

    private static final int CAPACITY = 10_000;
    private static final long MAX_BACKOFF_MS = TimeUnit.SECONDS.toMillis(2);
    private static final Duration INITIAL_RETRY_DELAY = Duration.ofSeconds(30);
    private static final int MAX_DOUBLINGS = 6;
    private static final Duration NOTIFICATION_LIFETIME = Duration.ofDays(3);
    private static final Logger LOGGER = LoggerFactory.getLogger(MailQueue.class);
    /**
     * Selects the next message and locks it for sending. Other instances skip it, and pick it up if this process dies.
     */
    private static final String NEXT = """
        SELECT message_id, recipient, subject, body, tries, expires_at FROM message WHERE next_try <= now()
        ORDER BY next_try LIMIT 1 FOR UPDATE SKIP LOCKED
        """;

    private static final String RETRY_NOW = """
        UPDATE message SET next_try = now()
        WHERE message_id IN (SELECT message_id FROM message WHERE tries > 0 FOR UPDATE SKIP LOCKED)
        """;

    private final AccountsContext context;
    private final PeopleDatabase database;
    private final Mailer mailer;
    private final ExecutorService senders = Executors.newFixedThreadPool(THREADS, Daemons.named("accounts-mail"));
    private final MailStatus status = new MailStatus();
    private volatile boolean hasRetriedAfterStart;

    private record QueuedMessage(long id, String to, String subject, String text, int tries, Instant end) {}

    MailQueue(final AccountsContext context, final PeopleDatabase database) {
        this.context = context;
        this.database = database;
        mailer = new Mailer(context);
        if (!context.isDevelopment() && !context.mailServer().isEmpty()) {
            for (int i = 0; i < THREADS; i++) {
                senders.execute(this::run);
            }
        }
    }

    /**
     * Queues a message, which is sent after the transaction commits.
     *
     * @param life the period during which delivery is retried.
     * @return the text in development mode, where nothing is queued; otherwise null.
     */
    String enqueue(
            final Connection connection, final String to, final String subject, final String text, final Duration life)
            throws SQLException {
        if (context.isDevelopment()) {
            return context.signed(text);
        }
        if (context.mailServer().isEmpty()) {
            throw new RequestRefusal(
                    503, "NO_MAIL", "this exchange cannot send e-mail: its operator has to set MAIL_SERVER");
        }
        final int inserted = Sql.change(
                connection,
                "INSERT INTO message (recipient, subject, body, expires_at) SELECT ?, ?, ?, ?"
                        + " WHERE (SELECT count(*) FROM message) < " + CAPACITY,
                EmailAddresses.check(to),
                subject,
                text,
                Instant.now().plus(life));
        if (inserted == 0) {
            throw new RequestRefusal(503, "NO_MAIL", "the e-mail cannot be sent right now: try again in a few minutes");
        }
        return null;
    }

    /**
     * Queues a notification that must not make its transaction fail. If it cannot be queued, it is given up.
     *
     * @return the text in development mode, otherwise null.
     */
    String notifyUser(final Connection connection, final Person person, final String subject, final String text)
            throws SQLException {
        try {
            return enqueue(connection, person.email(), subject, text, NOTIFICATION_LIFETIME);
        } catch (final RequestRefusal ex) {
            giveUp(person.email(), subject, ex.getMessage());
            return null;
        }
    }

    /** Reports a message that will never be sent. The text may contain a link, so it is not logged. */
    void giveUp(final String to, final String subject, final String reason) {
        status.onGivenUp();
        LOGGER.warn("event=mail_given_up to={} subject=\"{}\" reason=\"{}\"", to, subject, reason);
    }

    MailStatus status() {
        return status;
    }

    /** Sends queued messages until shutdown. The loop must survive any failure, or mail delivery would stop. */
    private void run() {
        final long pollMs = context.pollInterval.toMillis();
        long pauseMs = pollMs;
        try {
            while (!senders.isShutdown()) {
                try {
                    retryAfterStart();
                    if (!database.run(this::sendNext)) {
                        Thread.sleep(pollMs);
                    }
                    pauseMs = pollMs;
                } catch (final RuntimeException | Error ex) {
                    // A refusal means that PostgreSQL is unavailable, which has already been logged.
                    if (!(ex instanceof RequestRefusal)) {
                        LOGGER.error("event=mail_queue_failed", ex);
                    }
                    Thread.sleep(pauseMs);
                    pauseMs = Math.min(2 * pauseMs, MAX_BACKOFF_MS);
                }
            }
        } catch (final InterruptedException ex) {
            // The queue was closed.
        }
    }

    /** An operator who has corrected a setting and restarted the service need not wait for the next retry. */
    private void retryAfterStart() {
        if (!hasRetriedAfterStart) {
            database.change(RETRY_NOW);
            hasRetriedAfterStart = true;
        }
    }

    private boolean sendNext(final Connection connection) throws SQLException {
        final QueuedMessage next = Sql.find(
                connection,
                NEXT,
                row -> new QueuedMessage(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getInt(5),
                        row.getTimestamp(6).toInstant()));
        if (next == null) {
            if (status.isRetrying() && !Sql.is(connection, "SELECT EXISTS (SELECT FROM message)")) {
                status.onRetriedElsewhere();
            }
            return false;
        }
        final Duration wait = INITIAL_RETRY_DELAY.multipliedBy(1L << Math.min(next.tries(), MAX_DOUBLINGS));
        if (trySend(next, Instant.now().plus(wait))) {
            Sql.change(connection, "DELETE FROM message WHERE message_id = ?", next.id());
        } else {
            Sql.change(
                    connection,
                    "UPDATE message SET tries = tries + 1, next_try = ? WHERE message_id = ?",
                    Instant.now().plus(wait),
                    next.id());
        }
        return true;
    }

    /** Attempts to send a message. Returns false if it should be retried. */
    private boolean trySend(final QueuedMessage next, final Instant nextTry) {
        try {
            mailer.send(next.to(), next.subject(), next.text());
            status.onAccepted();
            return true;
        } catch (final MessagingException | RuntimeException ex) {
            final MailFailure failure = MailFailure.of(ex);
            final boolean willRetry = status.onFailure(failure, nextTry.isBefore(next.end()));
            LOGGER.atLevel(status.hasOutage() ? Level.ERROR : Level.WARN)
                    .log("event=mail_not_sent tries={} answer=\"{}\"", next.tries() + 1, failure.answer());
            if (!willRetry) {
                giveUp(next.to(), next.subject(), failure.answer());
            }
            return !willRetry;
        }
    }

    @Override
    public void close() {
        senders.shutdownNow();
    }
}
