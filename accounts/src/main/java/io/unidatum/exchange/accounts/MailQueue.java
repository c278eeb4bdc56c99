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

/**
 * Messages to people. They wait in the database for the mail server, so that a slow one holds up nobody who logs in,
 * and a change and the message about it are stored together or not at all. Thread safe.
 */
final class MailQueue implements AutoCloseable {
    /** One more than a single message that a server takes minutes to filter. */
    private static final int THREADS = 2;

    private static final int MOST = 10_000;
    private static final long LOOK_MS = TimeUnit.SECONDS.toMillis(1);
    private static final long LONGEST_PAUSE_MS = TimeUnit.SECONDS.toMillis(10);
    private static final Duration FIRST_WAIT = Duration.ofSeconds(30);
    private static final int MOST_DOUBLINGS = 6;
    private static final Duration LIFE_OF_NEWS = Duration.ofDays(3);
    private static final Logger LOGGER = LoggerFactory.getLogger(MailQueue.class);
    /** Locked while it is sent: no other instance takes it, and a process that dies leaves it to the others. */
    private static final String NEXT = """
        SELECT message_id, recipient, subject, body, tries, expires_at FROM message WHERE next_try <= now()
        ORDER BY next_try LIMIT 1 FOR UPDATE SKIP LOCKED
        """;

    private final AccountsContext context;
    private final Database database;
    private final Mailer mailer;
    private final ExecutorService senders = Executors.newFixedThreadPool(THREADS, Daemons.named("accounts-mail"));
    private volatile boolean isRefused;

    private record Waiting(long id, String to, String subject, String text, int tries, Instant end) {}

    MailQueue(final AccountsContext context, final Database database) {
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
     * Has a message sent once the transaction is committed.
     *
     * @param life how long it is worth sending.
     * @return the message where messages are shown instead, else null.
     */
    String put(
            final Connection connection, final String to, final String subject, final String text, final Duration life)
            throws SQLException {
        if (context.isDevelopment()) {
            return text;
        }
        if (context.mailServer().isEmpty()) {
            throw new Refusal(503, "NO_MAIL", "this exchange cannot send e-mail: its operator has to set MAIL_SERVER");
        }
        final int put = Sql.change(
                connection,
                "INSERT INTO message (recipient, subject, body, expires_at) SELECT ?, ?, ?, ?"
                        + " WHERE (SELECT count(*) FROM message) < " + MOST,
                Person.checkEmail(to),
                subject,
                text,
                Instant.now().plus(life));
        if (put == 0) {
            throw new Refusal(503, "NO_MAIL", "the e-mail cannot be sent right now: try again in a few minutes");
        }
        return null;
    }

    /** Tells somebody of what has been done, whether or not the message can be sent. */
    void tell(final Person person, final String subject, final String text) {
        try {
            database.run(connection -> put(connection, person.email(), subject, text, LIFE_OF_NEWS));
        } catch (final Refusal ex) {
            LOGGER.warn("event=owner_not_told account={} reason=\"{}\"", person.account(), ex.getMessage());
        }
    }

    /** Whether the mail server refused the last message that was tried. */
    boolean isRefused() {
        return isRefused;
    }

    /** Whatever fails, the thread goes on: nobody would get any mail without it. */
    private void run() {
        long pauseMs = LOOK_MS;
        try {
            while (!senders.isShutdown()) {
                try {
                    if (!database.run(this::sendNext)) {
                        Thread.sleep(LOOK_MS);
                    }
                    pauseMs = LOOK_MS;
                } catch (final RuntimeException | Error ex) {
                    // A refusal says that PostgreSQL is away, which is in the log already.
                    if (!(ex instanceof Refusal)) {
                        LOGGER.error("event=mail_queue_failed", ex);
                    }
                    Thread.sleep(pauseMs);
                    pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
                }
            }
        } catch (final InterruptedException ex) {
            // Closed.
        }
    }

    private boolean sendNext(final Connection connection) throws SQLException {
        final Waiting next = Sql.find(
                connection,
                NEXT,
                row -> new Waiting(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getInt(5),
                        row.getTimestamp(6).toInstant()));
        if (next == null) {
            return false;
        }
        final Duration wait = FIRST_WAIT.multipliedBy(1L << Math.min(next.tries(), MOST_DOUBLINGS));
        if (isDone(next, Instant.now().plus(wait))) {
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

    /** Sends a message. Returns false if it is to be tried again. */
    private boolean isDone(final Waiting next, final Instant nextTry) {
        try {
            mailer.send(next.to(), next.subject(), next.text());
            isRefused = false;
            return true;
        } catch (final MessagingException | RuntimeException ex) {
            final String answer = Mailer.answer(ex);
            if (Mailer.isAddressWrong(ex)) {
                LOGGER.info("event=mail_address_refused answer=\"{}\"", answer);
                return true;
            }
            isRefused = true;
            final boolean isLast = nextTry.isAfter(next.end());
            LOGGER.error("event=mail_not_sent tries={} given_up={} answer=\"{}\"", next.tries() + 1, isLast, answer);
            return isLast;
        }
    }

    @Override
    public void close() {
        senders.shutdownNow();
    }
}
