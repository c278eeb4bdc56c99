package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that publish and retract messages on the public status page. */
public final class StatusPageActions {
    private static final int MAX_TEXT_LENGTH = 1_000;

    private StatusPageActions() {}

    private abstract static class StatusPageAction extends AdminAction {
        @Mixin
        private PostgresSettings postgres;

        @Override
        protected final boolean sendsCommands() {
            return false;
        }

        /** Runs a statement and returns its numeric result, or 0 if it returns no row. */
        final long change(final String sql, final Object... values) {
            try (Connection connection =
                    postgres.connections(data, "exchange-status").getConnection()) {
                return Sql.number(connection, sql, values);
            } catch (final SQLException ex) {
                throw postgres.unusable(ex);
            }
        }
    }

    /** {@code exchange admin announce}. */
    @Command(
            name = "announce",
            description = "Publishes a message on the status page: with an incident, or at the top for 14 days.",
            footer = {"", "Example: exchange admin announce \"A disk has failed.\" --incident 2026-12-18T02:00:00Z"})
    public static final class Announce extends StatusPageAction {
        @Parameters(paramLabel = "MESSAGE", description = "Everybody can read it")
        private String message;

        @Option(
                names = "--incident",
                paramLabel = "ID",
                converter = Dates.Time.class,
                description = "The incident's id in /api/v1/status")
        private Instant incident;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.STATUS_PAGE, "Publish a message")
                    .field("--incident", "Incident", "", "HIDDEN");
        }

        @Override
        public void run(final OperatorClient client) {
            final String text = message.replaceAll("[\\p{Cc}&&[^\\n]]", "").strip();
            if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
                throw new UserError(
                        "a message has 1 to " + MAX_TEXT_LENGTH + " characters: this one has " + text.length());
            }
            beforeChange(client, "Everybody can read this message on the status page");
            final long id = change(
                    "INSERT INTO status_notes (incident, text, author) VALUES (?::timestamptz, ?, ?) RETURNING note_id",
                    incident,
                    text,
                    by());
            out().println("Message " + id + " is published "
                    + (incident == null ? "at the top for 14 days" : "with the incident of " + incident));
        }
    }

    /** {@code exchange admin retract}. */
    @Command(name = "retract", description = "Takes a message off the status page.")
    public static final class Retract extends StatusPageAction {
        @Parameters(paramLabel = "NUMBER", description = "Number of the message")
        private long id;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.NONE, "Take a message back")
                    .field("NUMBER", "Message");
        }

        @Override
        public void run(final OperatorClient client) {
            final String done = "Message " + id + " is off the status page";
            beforeChange(client, done);
            if (change("DELETE FROM status_notes WHERE note_id = ? RETURNING note_id", id) == 0) {
                throw new UserError("there is no message " + id);
            }
            out().println(done);
        }
    }
}
