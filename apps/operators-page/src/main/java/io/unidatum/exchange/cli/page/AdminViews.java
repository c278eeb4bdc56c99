package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.admin.withdrawals.ClusterWithdrawal;
import io.unidatum.exchange.cli.operator.admin.withdrawals.Payability;
import io.unidatum.exchange.cli.operator.admin.withdrawals.PaymentObstacle;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalStanding;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Builds the JSON views of markets, accounts and withdrawals for the operators' page. Stateless. */
final class AdminViews {
    private static final int MAX_ROWS = 200;
    private static final int MAX_HITS = 51;
    private static final long FIRST_ACCOUNT = 1_000;

    private AdminViews() {}

    static Map<String, Object> markets(final StateSource state) {
        // A back end's customers and self-registered users get account numbers from higher ranges.
        final StatePage page = state.read(StateQuery.of(Scope.LAST_BELOW, ReservedAccounts.FIRST_OF_BACK_END));
        final ExchangeView view = page.view();
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put(
                "markets", view.instruments().stream().map(AdminViews::market).toList());
        response.put(
                "assets",
                view.assets().stream().map(asset -> asset(view, asset)).toList());
        FirmViews.putFees(response, view);
        final long lastAccount =
                page.accounts().isEmpty() ? 0 : page.accounts().get(0).account();
        response.put("next_account", Math.max(FIRST_ACCOUNT, lastAccount + 1));
        return response;
    }

    private static Map<String, Object> market(final InstrumentView market) {
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", market.instrumentId());
        row.put("symbol", market.symbol());
        row.put("status", word(market.status()));
        row.put("until", TimeUnit.NANOSECONDS.toMillis(market.statusUntil()));
        row.put("listing", word(market.listing()));
        row.put("opens_at", TimeUnit.NANOSECONDS.toMillis(market.opensAt()));
        row.put("opening_auction_ms", TimeUnit.NANOSECONDS.toMillis(market.openingAuctionDuration()));
        row.put("last_price", market.lastPrice() == 0 ? null : Decimal8.format(market.lastPrice()));
        row.put("tick", Decimal8.format(market.tickSize()));
        row.put("lot", Decimal8.format(market.lotSize()));
        row.put("min_notional", Decimal8.format(market.minNotional()));
        row.put("max_quantity", Decimal8.format(market.maxOrderQuantity()));
        row.put("band", market.protectionBand());
        row.put("collar", market.collar());
        row.put("halt_ms", TimeUnit.NANOSECONDS.toMillis(market.haltDuration()));
        row.put("auction_ms", TimeUnit.NANOSECONDS.toMillis(market.auctionDuration()));
        return row;
    }

    private static Map<String, Object> asset(final ExchangeView view, final AssetView asset) {
        final WithdrawalRulesView rules = view.withdrawalRules(asset.assetId());
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", asset.assetId());
        row.put("name", asset.name());
        row.put("display_name", asset.displayName());
        row.put("decimals", asset.decimals());
        row.put("scale", asset.scale());
        row.put("withdrawals", rules != null && rules.enabled());
        row.put("fee", rules == null ? null : Decimal8.format(rules.fee()));
        row.put("minimum", rules == null ? null : Decimal8.format(rules.minimum()));
        row.put("daily_limit", rules == null ? null : Decimal8.format(rules.dailyLimit()));
        return row;
    }

    /** Parses an id with an optional leading {@code #}. Returns -1 if the text is not a valid id. */
    static long number(final String text) {
        final String digits = text.replaceFirst("^#", "");
        return digits.matches("\\d{1,19}") && new BigInteger(digits).bitLength() < Long.SIZE
                ? Long.parseLong(digits)
                : -1;
    }

    /** Finds the account and the open order with this id, followed by accounts whose numbers have it as a prefix. */
    static List<Map<String, Object>> search(final StateSource state, final String text) {
        final List<Map<String, Object>> hits = new ArrayList<>();
        final long number = number(text);
        if (number < 0 && !text.isEmpty()) {
            return hits;
        }
        final StateQuery query =
                text.isEmpty() ? StateQuery.of(Scope.ALL, FIRST_ACCOUNT) : StateQuery.of(Scope.PREFIX, number);
        final StatePage page = state.read(query.limitedTo(MAX_HITS + 1));
        if (page.view().account(number) != null) {
            hits.add(Map.of("account", Long.toString(number), "what", "account"));
        }
        final OrderView order =
                state.read(StateQuery.of(Scope.OWNER_OF_ORDER, number)).view().order(number);
        if (order != null) {
            hits.add(Map.of("account", Long.toString(order.account()), "what", "order", "id", Long.toString(number)));
        }
        page.accounts().stream()
                .map(account -> Long.toString(account.account()))
                .filter(account -> account.startsWith(text) && !account.equals(text))
                .limit(MAX_HITS)
                .forEach(account -> hits.add(Map.of("account", account, "what", "beginning")));
        return hits;
    }

    /** Returns the distinct accounts that the search hits refer to. */
    static List<Map<String, Object>> accounts(final StateSource state, final List<Map<String, Object>> hits) {
        final List<Long> numbers = hits.stream()
                .map(hit -> number(String.valueOf(hit.get("account"))))
                .toList();
        final StatePage page = state.read(StateQuery.accounts(numbers));
        return page.accounts().stream().map(account -> account(page, account)).toList();
    }

    static Map<String, Object> account(final StatePage page, final AccountView account) {
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("account", Long.toString(account.account()));
        row.put("name", account.isSubAccount() ? account.name() : null);
        row.put("status", word(account.status()));
        row.put("fee_tier", account.feeTier());
        row.put("open_orders", page.openOrderCount(account));
        row.put("max_open_orders", account.maxOpenOrders());
        row.put("max_orders_per_second", account.maxOrdersPerSecond());
        return row;
    }

    static Map<String, Object> details(final StateSource state, final long number) {
        final StateQuery query =
                StateQuery.account(number, Detail.BALANCES, Detail.POSITIONS, Detail.API_KEYS, Detail.ORDERS);
        final StatePage page = state.read(query.limitedTo(MAX_ROWS));
        final ExchangeView view = page.view();
        final AccountView account = view.account(number);
        if (account == null) {
            throw new RequestRefusal(404, "NOT_FOUND", "there is no such account");
        }
        final Map<String, Object> details = account(page, account);
        details.put(
                "balances",
                account.balances().stream()
                        .map(balance -> Map.of(
                                "asset", view.asset(balance.assetId()).name(),
                                "available", Decimal8.format(balance.available()),
                                "held", Decimal8.format(balance.held())))
                        .toList());
        details.put(
                "orders",
                account.openOrders().stream()
                        .limit(MAX_ROWS)
                        .map(order -> order(view, order))
                        .toList());
        details.put(
                "keys",
                view.apiKeys().stream()
                        .filter(key -> key.account() == number && key.isValidAt(System.currentTimeMillis()))
                        .limit(MAX_ROWS)
                        .map(key -> Map.of(
                                "id", Long.toUnsignedString(key.apiKeyId()),
                                "trade", key.mayTrade(),
                                "withdraw", key.mayWithdraw(),
                                "networks", key.networks()))
                        .toList());
        final List<Map<String, String>> limits = new ArrayList<>(List.of(limits("", account.limits())));
        account.instrumentLimits()
                .forEach((id, own) -> limits.add(limits(view.instrument(id).symbol(), own)));
        details.put("limits", limits);
        FirmViews.putFirm(details, state.read(StateQuery.of(Scope.FIRM, number, Detail.BALANCES, Detail.VOLUME)));
        return details;
    }

    private static Map<String, String> limits(final String symbol, final LimitsView limits) {
        return Map.of(
                "symbol", symbol,
                "quantity", Decimal8.format(limits.maxOrderQuantity()),
                "notional", Decimal8.format(limits.maxOrderNotional()),
                "position", Decimal8.format(limits.maxPosition()));
    }

    private static Map<String, Object> order(final ExchangeView view, final OrderView order) {
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", Long.toUnsignedString(order.orderId()));
        row.put("symbol", view.instrument(order.instrumentId()).symbol());
        row.put("side", word(order.side()));
        row.put("type", word(order.orderType()).replace('-', ' '));
        // The price of a market or stop order is its protection price, which the customer never entered.
        row.put("price", OrderTypes.hasLimitPrice(order.orderType()) ? Decimal8.format(order.price()) : null);
        final long trigger = order.specialTerms().stopPrice();
        row.put("stop_price", trigger == 0 ? null : Decimal8.format(trigger));
        row.put("quantity", Decimal8.format(order.quantity()));
        row.put("open", Decimal8.format(order.leaves()));
        row.put("since", TimeUnit.NANOSECONDS.toMillis(order.acceptedTime()));
        return row;
    }

    static List<Map<String, Object>> withdrawals(final AdminRunner runner, final boolean withNames) {
        final StateQuery query =
                StateQuery.of(Scope.WITHDRAWING, 0, Detail.WITHDRAWALS).limitedTo(MAX_ROWS);
        final List<ClusterWithdrawal> open =
                ClusterWithdrawal.of(runner.state().read(query)).limit(MAX_ROWS).toList();
        final Map<Long, WithdrawalStanding> standings = new Payability(runner::database).standings(open);
        return open.stream()
                .map(each -> withdrawal(each, standings.get(each.id()), withNames))
                .toList();
    }

    private static Map<String, Object> withdrawal(
            final ClusterWithdrawal open, final WithdrawalStanding standing, final boolean withName) {
        final WithdrawalView withdrawal = open.terms();
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", Long.toString(withdrawal.withdrawalId()));
        row.put("account", Long.toString(withdrawal.account()));
        row.put("asset", open.asset());
        row.put("amount", Decimal8.format(withdrawal.amount()));
        row.put("fee", Decimal8.format(withdrawal.fee()));
        row.put("address", withdrawal.address());
        row.put("beneficiary", withName ? withdrawal.beneficiary() : "");
        row.put("requested", TimeUnit.NANOSECONDS.toMillis(withdrawal.requestedTime()));
        row.put("payable", standing.isPayable());
        row.put("ending", word(standing.ending()));
        row.put(
                "obstacles",
                standing.obstacles().stream().map(PaymentObstacle::text).toList());
        return row;
    }

    private static String word(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
