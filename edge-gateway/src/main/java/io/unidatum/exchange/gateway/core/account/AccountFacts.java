package io.unidatum.exchange.gateway.core.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.PositionView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.SpendingView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A view of an account's current state. Valid only on the read model's thread, until that thread applies another event.
 */
public final class AccountFacts {
    private static final long NS_PER_MS = 1_000_000;

    private final ExchangeView view;
    private final long id;

    AccountFacts(final ExchangeView view, final long id) {
        this.view = view;
        this.id = id;
    }

    /**
     * Queries an account once the read model has reached a sequence.
     *
     * @param query runs on the read model's thread.
     * @return the result; fails with an {@link io.unidatum.exchange.gateway.api.ApiException} SEQUENCE_NOT_REACHED or
     *     STARTING on timeout, or UNKNOWN_ACCOUNT if the account does not exist.
     */
    public static <T> CompletableFuture<T> query(
            final ReadModel readModel,
            final long account,
            final long minSequence,
            final Duration wait,
            final Function<AccountFacts, T> query) {
        return readModel.query(account, minSequence, wait, view -> query.apply(new AccountFacts(view, account)));
    }

    /** As {@link #query}, for a query that may be long; see {@link ReadModel#queryList}. */
    public static <T> CompletableFuture<T> queryList(
            final ReadModel readModel,
            final long account,
            final long minSequence,
            final Duration wait,
            final Predicate<AccountFacts> isLong,
            final Function<AccountFacts, T> query) {
        return readModel.queryList(
                account,
                minSequence,
                wait,
                view -> isLong.test(new AccountFacts(view, account)),
                view -> query.apply(new AccountFacts(view, account)));
    }

    /** Whether the account exists. Other queries about an unknown account fail with UNKNOWN_ACCOUNT. */
    public boolean exists() {
        return view.account(id) != null;
    }

    /** Fails with UNKNOWN_ACCOUNT if there is no such account. */
    public AccountFacts require() {
        account();
        return this;
    }

    /** Fails with MASTER_ACCOUNT_ONLY if this account is a sub-account. */
    public AccountFacts requireMaster() {
        if (isSubAccount()) {
            throw RejectTable.of(RejectReason.MASTER_ACCOUNT_ONLY).exception();
        }
        return this;
    }

    public boolean isSubAccount() {
        return account().isSubAccount();
    }

    /** Returns a view of the account's firm. */
    public FirmFacts firm() {
        return new FirmFacts(view, account());
    }

    private AccountView account() {
        return ReadModel.requireAccount(view, id);
    }

    public long id() {
        return id;
    }

    /** Returns the global sequence of the last event applied. */
    public long sequence() {
        return view.sequence();
    }

    /** Returns the cluster time of the last event applied, in ns. */
    public long timeNs() {
        return view.time();
    }

    /** Returns the account's effective status. A sub-account is also blocked or closed while its master is. */
    public AccountStatus status() {
        return account().effectiveStatus();
    }

    public int feeTier() {
        return account().feeTier();
    }

    /** Returns the fee rates for new orders in an instrument, or the default rates for instrument id 0. */
    public FeeSchedule.Rates rates(final int instrumentId) {
        return view.rates(account(), instrumentId);
    }

    /** Returns the fee rates in all markets and the progress towards the next tier; {@code now} is in ns. */
    public ObjectNode fees(final long now) {
        return FeeFacts.of(view, account(), now);
    }

    /** Returns the enabled market-maker protections; {@code now} is in ns. */
    public ArrayNode protections(final long now) {
        return Json.array(
                account().protections().values(),
                protection -> protection(protection, symbol(protection.instrumentId()), now));
    }

    /** Renders a market-maker protection as JSON; {@code now} is in ns. */
    public static ObjectNode protection(final ProtectionView protection, final String symbol, final long now) {
        final boolean isTimed = protection.isFrozenAt(now) && protection.frozenUntil() != Long.MAX_VALUE;
        return Json.object()
                .put("symbol", symbol)
                .put("quantity", Amounts.text(protection.quantity()))
                .put("window_ms", protection.windowNs() / NS_PER_MS)
                .put("freeze_ms", protection.freezeNs() / NS_PER_MS)
                .put("frozen", protection.isFrozenAt(now))
                .put("frozen_until", isTimed ? Times.text(protection.frozenUntil()) : null);
    }

    /** Returns the maximum number of open orders, or 0 if the exchange's default applies. */
    public long maxOpenOrders() {
        return tighter(account().maxOpenOrders(), account().master().maxOpenOrders());
    }

    /** Returns the maximum orders per second, or 0 if unlimited. */
    public long maxOrdersPerSecond() {
        return tighter(account().maxOrdersPerSecond(), account().master().maxOrdersPerSecond());
    }

    /** Returns the stricter of an account's and its firm's limit, where 0 means no limit. */
    private static long tighter(final long own, final long firms) {
        return own == 0 || firms != 0 && firms < own ? firms : own;
    }

    /** Returns the balances, ordered by asset id. */
    public List<Balance> balances() {
        return account().balances().stream()
                .map(balance -> Balance.of(view, balance))
                .toList();
    }

    /** Returns the open orders, oldest first. Records are created lazily. */
    public Stream<OrderRecord> openOrders() {
        return account().openOrders().stream()
                .map(order -> OrderRecord.of(order, view.instrument(order.instrumentId())));
    }

    /** Returns the id of the oldest open order whose list has this client list id. */
    public Optional<Long> openOrderOfList(final String clientListId) {
        return account().openOrders().stream()
                .filter(order -> order.specialTerms().list().clientId().equals(clientListId))
                .map(OrderView::orderId)
                .findFirst();
    }

    public int openOrderCount() {
        return account().openOrders().size();
    }

    /** The global sequence of the last event of the account's deposits and withdrawals. */
    public long fundsSequence() {
        return account().fundsSequence();
    }

    /** Fails with UNKNOWN_ASSET unless the asset exists. The name must be in upper case. */
    public void requireAsset(final String name) {
        account();
        ReadModel.requireAsset(view, name);
    }

    /** Renders the pending withdrawals as JSON. */
    public ArrayNode openWithdrawals(final AssetNetworks networks) {
        final ArrayNode list = Json.array();
        account().openWithdrawals().forEach(withdrawal -> list.add(FundFacts.withdrawal(view, withdrawal, networks)));
        return list;
    }

    /** Renders a withdrawal as JSON, or returns null if it is not in the read model. */
    public ObjectNode withdrawal(final long withdrawalId, final AssetNetworks networks) {
        return FundFacts.withdrawal(view, account().withdrawal(withdrawalId), networks);
    }

    /** Returns the limits that a change must repeat in order to keep them, which only an older cluster needs. */
    public Optional<LimitsView> limitsToRepeat(final int instrumentId) {
        return view.encodingVersion() < EncodingVersions.SAFEGUARDS
                ? Optional.of(account().limits(instrumentId))
                : Optional.empty();
    }

    /** Renders the account's risk limits as JSON. Limits that are not set are null. */
    public ObjectNode limits() {
        final ObjectNode json = Json.object();
        putNumber(json, "max_open_orders", maxOpenOrders());
        putNumber(json, "max_orders_per_second", maxOrdersPerSecond());
        put(json, account().limits());
        final ArrayNode symbols = json.putArray("by_symbol");
        account()
                .instrumentLimits()
                .forEach(
                        (instrumentId, limits) -> put(symbols.addObject().put("symbol", symbol(instrumentId)), limits));
        return json;
    }

    /** Renders an API key's spending limits at {@code now}, in ns. Key 0, used by test accounts, is unlimited. */
    public ObjectNode spendingLimits(final long apiKeyId, final long now) {
        final ApiKeyView key = view.apiKey(apiKeyId);
        if (apiKeyId != 0 && (key == null || key.account() != id)) {
            throw RejectTable.of(RejectReason.UNKNOWN_API_KEY).exception();
        }
        final List<SpendingView> limits = view.spendingLimits(apiKeyId);
        final ObjectNode json = Json.ofAccount(id)
                .put("api_key", key == null ? null : Long.toUnsignedString(apiKeyId))
                .put("limited", !limits.isEmpty());
        final ArrayNode list = json.putArray("limits");
        for (final SpendingView limit : limits) {
            final long end = SpendingLimit.periodEnd(limit.period(), now);
            list.addObject()
                    .put("asset", view.asset(limit.assetId()).name())
                    .put("amount", Amounts.text(limit.amount()))
                    .put("period", OrderRecord.name(limit.period()))
                    .put("spent", Amounts.text(limit.spentAt(now)))
                    .put("reserved", Amounts.text(limit.reserved()))
                    .put("remaining", Amounts.text(limit.remainingAt(now)))
                    .put("resets_at", end == Long.MAX_VALUE ? null : Times.text(end));
        }
        return json.put("sequence", sequence());
    }

    public ObjectNode deadManTimer() {
        final ObjectNode json = Json.object()
                .put("timeout_ms", account().deadManTimeout() / NS_PER_MS)
                .put(
                        "deadline",
                        account().deadManDeadline() == 0
                                ? null
                                : Times.text(account().deadManDeadline()));
        return account().deadManCoversFirm() ? json.put("firm", true) : json;
    }

    /** Renders the account's open and lost logical connections as JSON. */
    public ArrayNode connections() {
        final ArrayNode list = Json.array();
        account().connections().forEach(connection -> list.add(connection(connection)));
        return list;
    }

    static ObjectNode connection(final ConnectionView connection) {
        return Json.object()
                .put("connection_id", Long.toUnsignedString(connection.connectionId()))
                .put("state", OrderRecord.name(connection.state()))
                .put("grace_ms", connection.gracePeriodNs() / NS_PER_MS)
                .put("deadline", connection.deadline() == 0 ? null : Times.text(connection.deadline()));
    }

    /** Renders the account's holdings and their value at the last price of each asset's first listed market. */
    public ArrayNode positions() {
        final Set<Integer> money = new HashSet<>();
        final Map<Integer, InstrumentView> priced = new TreeMap<>();
        for (final InstrumentView instrument : view.instruments()) {
            money.add(instrument.quoteAsset());
            if (instrument.listing() == ListingState.LISTED) {
                priced.putIfAbsent(instrument.baseAsset(), instrument);
            }
        }
        // Assets used only as quote currency count as cash, not as positions.
        view.instruments().forEach(instrument -> money.remove(instrument.baseAsset()));
        final ArrayNode list = Json.array();
        for (final BalanceView balance : account().balances()) {
            if (!money.contains(balance.assetId())) {
                list.add(position(Balance.of(view, balance), priced.get(balance.assetId())));
            }
        }
        return list;
    }

    private ObjectNode position(final Balance balance, final InstrumentView instrument) {
        final ObjectNode json = Json.object()
                .put("asset", balance.asset())
                .put("quantity", Amounts.text(balance.total()))
                .put("available", Amounts.text(balance.available()))
                .put("held", Amounts.text(balance.held()))
                .put("symbol", instrument == null ? null : instrument.symbol());
        final boolean hasPrice = instrument != null && instrument.lastPrice() != 0;
        json.put("last_price", hasPrice ? Amounts.text(instrument.lastPrice()) : null);
        json.put("value", hasPrice ? Amounts.value(balance.total(), instrument.lastPrice()) : null);
        final PositionView held = instrument == null ? null : account().position(instrument.instrumentId());
        if (held != null) {
            json.put("traded_quantity", Amounts.text(held.position().quantity()));
            putGains(json, held.position(), instrument.lastPrice());
        }
        return json;
    }

    /** Renders the net position and the profit and loss in each instrument, excluding fees. */
    public ArrayNode positionsBySymbol() {
        final ArrayNode list = Json.array();
        account().positions().stream()
                .filter(held -> !held.position().isBlank())
                .forEach(held -> {
                    final InstrumentView instrument = view.instrument(held.instrumentId());
                    final ObjectNode json = list.addObject()
                            .put("symbol", instrument.symbol())
                            .put(
                                    "quote_asset",
                                    view.asset(instrument.quoteAsset()).name())
                            .put("quantity", Amounts.text(held.position().quantity()));
                    // Nobody can sell at the last price of a delisted market.
                    final long lastPrice = instrument.isDelisted() ? 0 : instrument.lastPrice();
                    putGains(json, held.position(), lastPrice);
                    json.put("last_price", lastPrice == 0 ? null : Amounts.text(lastPrice));
                });
        return list;
    }

    /** Renders the open buy and sell quantities of each instrument with an open order or a position. */
    public ArrayNode openQuantities() {
        final Map<Integer, long[]> open = new TreeMap<>();
        account().positions().stream()
                .filter(held -> held.position().quantity() != 0)
                .forEach(held -> open.put(held.instrumentId(), new long[2]));
        for (final OrderView order : account().openOrders()) {
            final long[] sums = open.computeIfAbsent(order.instrumentId(), instrument -> new long[2]);
            // Only one leg of an OCO pair can trade. Count the first, as the position limit does.
            if (!order.isWaiting() || !order.specialTerms().isSecondLeg(order.orderId())) {
                sums[order.side() == Side.BUY ? 0 : 1] += order.leaves();
            }
        }
        final ArrayNode list = Json.array();
        open.forEach((instrumentId, sums) -> {
            final PositionView held = account().position(instrumentId);
            list.addObject()
                    .put("symbol", symbol(instrumentId))
                    .put("buy", Amounts.text(sums[0]))
                    .put("sell", Amounts.text(sums[1]))
                    .put(
                            "position",
                            Amounts.text(held == null ? 0 : held.position().quantity()));
        });
        return list;
    }

    public long waitingOrderCount() {
        return account().openOrders().stream().filter(OrderView::isWaiting).count();
    }

    private String symbol(final int instrumentId) {
        return view.instrument(instrumentId).symbol();
    }

    /**
     * Adds the average entry price, cost, and realised and unrealised profit and loss. A last price of 0 means no
     * trades yet.
     */
    private static void putGains(final ObjectNode json, final Position position, final long lastPrice) {
        json.put("average_entry_price", Amounts.averagePrice(position.cost(), Math.abs(position.quantity())));
        json.put("cost", Amounts.text(position.cost()));
        json.put("realised_pnl", Amounts.text(position.realised()));
        json.put("unrealised_pnl", lastPrice == 0 ? null : Amounts.text(position.unrealised(lastPrice)));
    }

    private static void put(final ObjectNode json, final LimitsView limits) {
        putAmount(json, "max_order_quantity", limits.maxOrderQuantity());
        putAmount(json, "max_order_notional", limits.maxOrderNotional());
        putAmount(json, "max_position", limits.maxPosition());
    }

    private static void putAmount(final ObjectNode json, final String name, final long limit) {
        json.put(name, limit == 0 ? null : Amounts.text(limit));
    }

    private static void putNumber(final ObjectNode json, final String name, final long limit) {
        json.put(name, limit == 0 ? null : Long.valueOf(limit));
    }
}
