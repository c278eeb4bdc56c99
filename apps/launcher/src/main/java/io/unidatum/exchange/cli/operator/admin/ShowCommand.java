package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.SpendingLimit;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin show}: prints the state of the exchange, read from a snapshot and the journal. */
@Command(
        name = "show",
        description = {
            "Shows the current state of the exchange, read from a node's snapshot and journal.",
            "Needs access to the nodes' archive ports, but no key."
        })
final class ShowCommand extends ClusterCommand {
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
        if (what.equals("members")) {
            members(out);
            return 0;
        }
        final ExchangeView view = ViewLoader.load(cluster.members(), network.ownHost());
        if (account != null && view.account(account) == null) {
            throw new UserError("there is no account " + account);
        }
        final Collection<AccountView> accounts = chosen(view);
        switch (what) {
            case "accounts" -> accounts(view, out);
            case "sub-accounts" -> FirmTables.subAccounts(accounts, out);
            case "balances" -> balances(view, accounts, out);
            case "positions" -> RiskTables.positions(view, accounts, out);
            case "limits" -> RiskTables.limits(view, accounts, out);
            case "connections" -> RiskTables.connections(accounts, out);
            case "assets" -> view.assets().forEach(asset -> out.printf("%5d %s%n", asset.assetId(), asset.name()));
            case "instruments" -> instruments(view, out);
            case "orders" -> OrderTable.print(view, accounts, out);
            case "api-keys" -> apiKeys(view, out);
            case "fees" -> {
                if (account == null) {
                    FirmTables.schedule(view, out);
                } else {
                    FirmTables.feesOf(view, view.account(account), out);
                }
            }
            case "fee-tiers" ->
                view.feeTiers()
                        .forEach(tier -> out.printf(
                                "%3d maker %d ppm taker %d ppm%n", tier.feeTier(), tier.makerRate(), tier.takerRate()));
            case "principals" ->
                view.principals()
                        .forEach(principal -> out.printf(
                                "%s %-8s %s%n",
                                principal.publicKeyHex(),
                                principal.role(),
                                principal.enabled() ? "enabled" : "disabled"));
            default -> throw new UserError(what + " is unknown: see 'exchange admin show --help'");
        }
        out.println("(sequence " + view.sequence() + ")");
        return 0;
    }

    private Collection<AccountView> chosen(final ExchangeView view) {
        if (account == null) {
            return view.accounts();
        }
        return firm ? view.account(account).withSubAccounts().toList() : List.of(view.account(account));
    }

    private void members(final PrintWriter out) {
        final Table table = new Table(out, "MEMBER -7, ADDRESS -22, ROLE -9, TERM 6, SEQUENCE 12, CHAIN HASH");
        for (final MemberEndpoints member : cluster.members()) {
            final Health.Answer response = Health.of(member.status());
            table.row(
                    member.memberId(),
                    member.ingress(),
                    response.code() == 0 ? "no answer" : response.text("role"),
                    response.text("term"),
                    response.text("lastSequence"),
                    response.text("chainHash"));
        }
    }

    private static void accounts(final ExchangeView view, final PrintWriter out) {
        final Table table = new Table(out, "ACCOUNT -10, STATUS -8, TIER 4, OPEN ORDERS 11, LIMITS -46, FIRM");
        for (final AccountView entry : view.accounts()) {
            table.row(
                    entry.account(),
                    entry.status(),
                    entry.feeTier(),
                    entry.openOrders().size(),
                    "max " + limit(entry.maxOpenOrders()) + " open, " + limit(entry.maxOrdersPerSecond()) + " a second",
                    entry.isSubAccount() ? entry.master().account() + " (" + entry.name() + ")" : "-");
        }
    }

    private static void balances(
            final ExchangeView view, final Collection<AccountView> accounts, final PrintWriter out) {
        final Table table = new Table(out, "ACCOUNT -10, ASSET -8, AVAILABLE 26, HELD 26");
        for (final AccountView entry : accounts) {
            for (final BalanceView balance : entry.balances()) {
                table.row(
                        entry.account(),
                        view.asset(balance.assetId()).name(),
                        Decimal8.format(balance.available()),
                        Decimal8.format(balance.held()));
            }
        }
    }

    private static void instruments(final ExchangeView view, final PrintWriter out) {
        final Table table = new Table(
                out,
                "ID -5, SYMBOL -12, STATUS -11, TICK 12, LOT 12, MAX QUANTITY 14, BAND PPM 9, COLLAR PPM 11, HALT 6,"
                        + " AUCTION 8, LAST PRICE 14, STATUS UNTIL");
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
                    entry.statusUntil() == 0
                            ? "-"
                            : Instant.ofEpochSecond(0, entry.statusUntil()).toString());
        }
    }

    private void apiKeys(final ExchangeView view, final PrintWriter out) {
        view.apiKeys().stream()
                .filter(key -> account == null || chosen(view).contains(view.account(key.account())))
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
