package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.client.view.PositionView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Position;
import java.time.Instant;

/** Prints accounts' positions and limits, and the connections and timers that their orders depend on. */
public final class RiskTables {
    public static final String POSITION_COLUMNS =
            "ACCOUNT -10, SYMBOL -12, QUANTITY 20, AVERAGE PRICE 18, REALISED 22, UNREALISED 22";
    public static final String LIMIT_COLUMNS =
            "ACCOUNT -10, INSTRUMENT -12, MAX ORDER QUANTITY 20, MAX ORDER NOTIONAL 20, MAX POSITION 20";
    public static final String CONNECTION_COLUMNS =
            "ACCOUNT -10, CONNECTION -20, SESSION -20, STATE -5, GRACE 8, CANCELS AT";

    private RiskTables() {}

    public static void positions(final StatePage page, final Table table) {
        for (final AccountView account : page.accounts()) {
            for (final PositionView held : account.positions()) {
                final InstrumentView instrument = page.view().instrument(held.instrumentId());
                final Position position = held.position();
                final boolean open = position.quantity() != 0;
                table.row(
                        account.account(),
                        instrument.symbol(),
                        Decimal8.format(position.quantity()),
                        open ? Decimal8.format(position.averagePrice()) : "-",
                        Decimal8.format(position.realised()),
                        open && instrument.lastPrice() > 0
                                ? Decimal8.format(position.unrealised(instrument.lastPrice()))
                                : "-");
            }
        }
    }

    /** Prints the risk limits, omitting accounts that have none. */
    public static void limits(final StatePage page, final Table table) {
        for (final AccountView account : page.accounts()) {
            if (!account.limits().equals(LimitsView.NONE)) {
                limits(table, account, "any other", account.limits());
            }
            account.instrumentLimits()
                    .forEach((id, limits) ->
                            limits(table, account, page.view().instrument(id).symbol(), limits));
        }
    }

    private static void limits(
            final Table table, final AccountView account, final String instrument, final LimitsView limits) {
        table.row(
                account.account(),
                instrument,
                limit(limits.maxOrderQuantity()),
                limit(limits.maxOrderNotional()),
                limit(limits.maxPosition()));
    }

    private static String limit(final long value) {
        return value == 0 ? "-" : Decimal8.format(value);
    }

    public static void connections(final StatePage page, final Table table) {
        for (final AccountView account : page.accounts()) {
            for (final ConnectionView connection : account.connections()) {
                table.row(
                        account.account(),
                        Long.toUnsignedString(connection.connectionId()),
                        Long.toUnsignedString(connection.sessionId()),
                        connection.state(),
                        Durations.format(connection.gracePeriodNs()),
                        time(connection.deadline()));
            }
            if (account.deadManDeadline() != 0) {
                table.row(
                        account.account(),
                        "(dead-man timer)",
                        "",
                        "OPEN",
                        Durations.format(account.deadManTimeout()),
                        time(account.deadManDeadline()));
            }
        }
    }

    private static String time(final long timeNs) {
        return timeNs == 0 ? "-" : Instant.ofEpochSecond(0, timeNs).toString();
    }
}
