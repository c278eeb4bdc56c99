package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.history.StatementLine;
import io.unidatum.exchange.gateway.core.history.Totals;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin statement}: the balances that a customer's statement shows, also for a closed account. */
@Command(
        name = "statement",
        description = "Shows an account's opening and closing balances for a period. Needs access to PostgreSQL.",
        footer = {"", "Example: exchange admin statement 1001 --from 2026-01-01 --through 2026-12-31"})
public final class StatementAction extends AdminAction implements UsesRunningSettings {
    @Mixin
    private PostgresSettings postgres;

    @Parameters(paramLabel = "ACCOUNT", description = "Account number")
    private long account;

    @Option(
            names = "--from",
            converter = Dates.Day.class,
            paramLabel = Dates.DAY_LABEL,
            description = "First day, in UTC; default: since the account was opened")
    private LocalDate from;

    @Option(
            names = "--through",
            converter = Dates.Day.class,
            paramLabel = Dates.DAY_LABEL,
            description = "Last day, in UTC; default: until now")
    private LocalDate through;

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.VIEWER, Fate.UNAFFECTED, Topic.CUSTOMERS, "Show a statement")
                .about("An account’s opening and closing balances for a period.")
                .field("--from", "First day")
                .field("--through", "Last day")
                .withAuditedRead("looked at a statement");
    }

    @Override
    protected boolean sendsCommands() {
        return false;
    }

    @Override
    public void run(final OperatorClient client) {
        if (from != null && through != null && through.isBefore(from)) {
            throw new UserError("the period ends before it begins: check --from and --through");
        }
        final List<StatementLine> lines;
        final Instant storedUntil;
        try (Connection connection =
                postgres.connections(data, "exchange-statement").getConnection()) {
            if (!Sql.is(connection, "SELECT EXISTS (SELECT FROM accounts WHERE account_id = ?)", account)) {
                throw new UserError("the ledger has no account " + account + ": see 'exchange admin show accounts'");
            }
            storedUntil = Sql.find(
                    connection,
                    "SELECT coalesce(journal_time, committed_at) FROM journal_position WHERE consumer = 'ledger'",
                    row -> row.getTimestamp(1).toInstant());
            lines = Totals.before(connection, account, from == null ? 0 : startOf(from))
                    .until(Totals.before(
                            connection, account, through == null ? Long.MAX_VALUE : startOf(through.plusDays(1))));
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } catch (final ApiException ex) {
            throw new UserError(ex.getMessage());
        }
        out().println("Account " + account + " from " + (from == null ? "its opening" : from)
                + (through == null ? "" : " through " + through) + " (UTC), by the ledger as of "
                + Echo.time(TimeUnit.SECONDS.toNanos(storedUntil.getEpochSecond())));
        final Table table = new Table(out(), "ASSET -8, OPENING 22, CLOSING 22");
        lines.forEach(
                line -> table.row(line.asset(), Decimal8.format(line.opening()), Decimal8.format(line.closing())));
    }

    private static long startOf(final LocalDate day) {
        return Math.max(0, TimeUnit.DAYS.toNanos(day.toEpochDay()));
    }
}
