package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.accounts.FirmTables;
import io.unidatum.exchange.cli.operator.admin.accounts.OrderTable;
import io.unidatum.exchange.cli.operator.admin.accounts.RiskTables;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.admin.action.ListingCommand;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.admin.markets.AssetFormat;
import io.unidatum.exchange.cli.operator.admin.markets.StatusActions;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FeeTierView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.PrincipalView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin show}: prints the state of the exchange. */
@Command(
        name = "show",
        description = {"Shows the current state of the exchange.", ListingCommand.ACCESS})
final class ShowCommand extends ListingCommand {
    private static final String ACCOUNT_COLUMNS = "ACCOUNT -10, STATUS -8, TIER 4, OPEN ORDERS 11, LIMITS -46, FIRM";
    private static final String BALANCE_COLUMNS = "ACCOUNT -10, ASSET -8, AVAILABLE 26, HELD 26";

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            description = "accounts, sub-accounts, balances, positions, limits, connections, assets, instruments, "
                    + "orders, api-keys, fees, fee-tiers, principals or members")
    private String what;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ACCOUNT", description = "Only of this account")
    private Long account;

    @Option(names = "--firm", description = "Include the account's sub-accounts")
    private boolean firm;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        switch (what) {
            case "members" -> members(out);
            case "accounts" -> printTable(query(), ACCOUNT_COLUMNS, (page, table) -> accounts(chosen(page), table));
            case "sub-accounts" ->
                printTable(
                        account == null ? query(Detail.SUB_ACCOUNTS) : StateQuery.of(Scope.FIRM, account),
                        FirmTables.SUB_ACCOUNT_COLUMNS,
                        FirmTables::subAccounts);
            case "balances" -> list(Detail.BALANCES, BALANCE_COLUMNS, ShowCommand::balances);
            case "positions" -> list(Detail.POSITIONS, RiskTables.POSITION_COLUMNS, RiskTables::positions);
            case "limits" -> list(Detail.POSITIONS, RiskTables.LIMIT_COLUMNS, RiskTables::limits);
            case "connections" -> list(Detail.CONNECTIONS, RiskTables.CONNECTION_COLUMNS, RiskTables::connections);
            case "orders" -> list(Detail.ORDERS, OrderTable.COLUMNS, OrderTable::print);
            case "api-keys" -> print(query(Detail.API_KEYS), page -> apiKeys(chosen(page), out));
            case "fees" -> fees(out);
            case "assets" -> printReference(ShowCommand::assets);
            case "instruments" -> printReference(ShowCommand::instruments);
            case "fee-tiers" -> printReference(ShowCommand::feeTiers);
            case "principals" -> printReference(ShowCommand::principals);
            default -> throw new UserError(what + " is unknown: see 'exchange admin show --help'");
        }
        return 0;
    }

    private StateQuery query(final Detail... details) {
        return account == null
                ? StateQuery.of(Scope.ALL, 0, details)
                : StateQuery.of(firm ? Scope.FIRM : Scope.LISTED, account, details);
    }

    /**
     * Filters a page to the requested account and its sub-accounts. If {@code --firm} is given with a sub-account, the
     * firm's other accounts are therefore omitted.
     */
    private StatePage chosen(final StatePage page) {
        return page.filter(each ->
                account == null || each.account() == account || each.master().account() == account);
    }

    private void list(final Detail detail, final String columns, final BiConsumer<StatePage, Table> rows) {
        printTable(query(detail), columns, (page, table) -> rows.accept(chosen(page), table));
    }

    private void printReference(final BiConsumer<ExchangeView, PrintWriter> printer) {
        print(StateQuery.REFERENCE_DATA, page -> printer.accept(page.view(), out()));
    }

    private void fees(final PrintWriter out) {
        if (account == null) {
            printReference(FirmTables::schedule);
        } else {
            print(
                    StateQuery.of(Scope.FIRM, account, Detail.VOLUME),
                    page -> FirmTables.feesOf(page.view(), page.view().account(account), out));
        }
    }

    private static void assets(final ExchangeView view, final PrintWriter out) {
        for (final AssetView asset : view.assets()) {
            out.printf(
                    "%5d %-8s %-10s  units of %-15s  %s%n",
                    asset.assetId(),
                    asset.name(),
                    Plural.of(asset.decimals(), "decimal"),
                    AssetFormat.of(asset).unit(),
                    asset.displayName());
        }
    }

    private static void feeTiers(final ExchangeView view, final PrintWriter out) {
        for (final FeeTierView tier : view.feeTiers()) {
            out.printf("%3d maker %d ppm taker %d ppm%n", tier.feeTier(), tier.makerRate(), tier.takerRate());
        }
    }

    private static void principals(final ExchangeView view, final PrintWriter out) {
        for (final PrincipalView principal : view.principals()) {
            out.printf(
                    "%s %-8s %s%n",
                    principal.publicKeyHex(), principal.role(), principal.enabled() ? "enabled" : "disabled");
        }
    }

    private void members(final PrintWriter out) {
        final Table table = new Table(out, "MEMBER -7, ADDRESS -22, ROLE -9, TERM 6, SEQUENCE 12, CHAIN HASH");
        for (final MemberEndpoints member : cluster.members()) {
            final Health.Response response = Health.of(member.status());
            final NodeHealth node = response.node();
            table.row(
                    member.memberId(),
                    member.ingress(),
                    response.code() == 0 ? "no answer" : Objects.toString(node.role(), ""),
                    Objects.toString(node.consensus().term(), ""),
                    Objects.toString(node.journal().lastSequence(), ""),
                    Objects.toString(node.journal().chainHash(), ""));
        }
    }

    private static void accounts(final StatePage page, final Table table) {
        for (final AccountView entry : page.accounts()) {
            table.row(
                    entry.account(),
                    entry.status(),
                    entry.feeTier(),
                    page.openOrderCount(entry),
                    "max " + limit(entry.maxOpenOrders()) + " open, " + limit(entry.maxOrdersPerSecond()) + " a second",
                    entry.isSubAccount() ? entry.master().account() + " (" + entry.name() + ")" : "-");
        }
    }

    private static void balances(final StatePage page, final Table table) {
        for (final AccountView entry : page.accounts()) {
            for (final BalanceView balance : entry.balances()) {
                table.row(
                        entry.account(),
                        page.view().asset(balance.assetId()).name(),
                        Decimal8.format(balance.available()),
                        Decimal8.format(balance.held()));
            }
        }
    }

    private static void instruments(final ExchangeView view, final PrintWriter out) {
        final Table table = new Table(
                out,
                "ID -5, SYMBOL -12, STATUS -11, TICK 12, LOT 12, MAX QUANTITY 14, BAND PPM 9, COLLAR PPM 11, HALT 6,"
                        + " AUCTION 8, LAST PRICE 14, STATUS UNTIL -20, MIN NOTIONAL 12, LISTING -9, OPENS AT -20,"
                        + " OPENING AUCTION");
        for (final InstrumentView entry : view.instruments()) {
            table.row(
                    entry.instrumentId(),
                    entry.symbol(),
                    StatusActions.describe(entry.status()),
                    Decimal8.format(entry.tickSize()),
                    Decimal8.format(entry.lotSize()),
                    Decimal8.format(entry.maxOrderQuantity()),
                    entry.protectionBand(),
                    entry.collar() == 0 ? "-" : entry.collar(),
                    Durations.format(entry.haltDuration()),
                    Durations.format(entry.auctionDuration()),
                    entry.lastPrice() == 0 ? "-" : Decimal8.format(entry.lastPrice()),
                    time(entry.statusUntil()),
                    Decimal8.format(entry.minNotional()),
                    entry.listing().name().toLowerCase(Locale.ROOT),
                    time(entry.opensAt()),
                    entry.openingAuctionDuration() == 0 ? "-" : Durations.format(entry.openingAuctionDuration()));
        }
    }

    private static String time(final long epochNs) {
        return epochNs == 0 ? "-" : Instant.ofEpochSecond(0, epochNs).toString();
    }

    private static void apiKeys(final StatePage page, final PrintWriter out) {
        final ExchangeView view = page.view();
        final Set<Long> owners =
                page.accounts().stream().map(AccountView::account).collect(Collectors.toSet());
        view.apiKeys().stream()
                .filter(key -> owners.contains(key.account()))
                .sorted(Comparator.comparingLong(ApiKeyView::account))
                .forEach(key -> out.printf(
                        "%-20s account %d generation %d %s %s%s%n",
                        Long.toUnsignedString(key.apiKeyId()),
                        key.account(),
                        key.generation(),
                        (key.mayTrade() ? "trade" : "read") + (key.mayWithdraw() ? "+withdraw" : ""),
                        key.enabled() ? "enabled" : "disabled",
                        spending(view, key.apiKeyId())));
    }

    private static String spending(final ExchangeView view, final long apiKeyId) {
        final long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        return view.spendingLimits(apiKeyId).stream()
                .map(limit ->
                        " " + new SpendingLimit(view.asset(limit.assetId()).name(), limit.amount(), limit.period())
                                + " (" + Decimal8.format(limit.remainingAt(now)) + " left)")
                .collect(Collectors.joining());
    }

    private static String limit(final long value) {
        return value == 0 ? "unlimited" : Long.toString(value);
    }
}
