package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.FeeSchedule;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;

/** The view's data. Changed by {@link ViewImage} and {@link ViewEvents}, read through {@link ExchangeView}. */
final class ViewState {
    final int maxClosedOrders;
    final int maxFills;
    final int maxFillsPerOrder;
    final Map<Integer, AssetView> assets = new TreeMap<>();
    final Map<String, AssetView> assetsByName = new HashMap<>();
    final Map<Integer, InstrumentView> instruments = new TreeMap<>();
    final Map<String, InstrumentView> instrumentsBySymbol = new HashMap<>();
    final Map<Integer, WithdrawalRulesView> withdrawalRules = new TreeMap<>();
    final Map<Integer, FeeTierView> feeTiers = new TreeMap<>();
    final Map<String, PrincipalView> principals = new TreeMap<>();
    final Map<Long, ApiKeyView> apiKeys = new TreeMap<>(Long::compareUnsigned);
    final Long2ObjectHashMap<Map<Integer, SpendingView>> spending = new Long2ObjectHashMap<>();
    final Long2ObjectHashMap<OrderView> orders = new Long2ObjectHashMap<>();
    final Map<Long, AccountView> sortedAccounts = new TreeMap<>(Long::compareUnsigned);
    private final Long2ObjectHashMap<AccountView> accounts = new Long2ObjectHashMap<>();
    FeeSchedule fees = new FeeSchedule();
    boolean isInitialised;
    int encodingVersion = 1;
    String clusterName = "";
    long sequence;
    long time;

    /** Sequence of the last event included in the state image. */
    long imageSequence;

    ViewState(final int maxClosedOrders, final int maxFills, final int maxFillsPerOrder) {
        this.maxClosedOrders = maxClosedOrders;
        this.maxFills = maxFills;
        this.maxFillsPerOrder = maxFillsPerOrder;
    }

    void clear() {
        assets.clear();
        assetsByName.clear();
        instruments.clear();
        instrumentsBySymbol.clear();
        withdrawalRules.clear();
        feeTiers.clear();
        fees = new FeeSchedule();
        principals.clear();
        apiKeys.clear();
        spending.clear();
        orders.clear();
        sortedAccounts.clear();
        accounts.clear();
        isInitialised = false;
        encodingVersion = 1;
        clusterName = "";
        sequence = 0;
        time = 0;
        imageSequence = 0;
    }

    /** Positions are tracked only from encoding version 2, because earlier state does not contain them. */
    boolean countsPositions() {
        return encodingVersion >= 2;
    }

    AccountView account(final long id) {
        return accounts.get(id);
    }

    AccountView accountOf(final long id) {
        AccountView account = accounts.get(id);
        if (account == null) {
            account = new AccountView(id);
            accounts.put(id, account);
            sortedAccounts.put(id, account);
        }
        return account;
    }

    void put(final FeeTierView tier) {
        feeTiers.put(tier.feeTier(), tier);
        fees.set(tier.feeTier(), new FeeSchedule.Rates(tier.makerRate(), tier.takerRate()));
    }

    void put(final AssetView asset) {
        assets.put(asset.assetId(), asset);
        assetsByName.put(asset.name(), asset);
    }

    void put(final InstrumentView instrument) {
        instruments.put(instrument.instrumentId(), instrument);
        instrumentsBySymbol.put(instrument.symbol(), instrument);
    }

    void put(final long apiKeyId, final SpendingView limit) {
        spending.computeIfAbsent(apiKeyId, key -> new TreeMap<>()).put(limit.assetId(), limit);
    }

    void open(final OrderView order) {
        orders.put(order.orderId(), order);
        accountOf(order.account()).open(order);
    }

    RestingOrders restingOrders(final OrderView order) {
        return instruments.get(order.instrumentId()).resting();
    }

    void close(final OrderView order) {
        restingOrders(order).remove(order);
        final OrderView forgotten = accountOf(order.account()).close(order, maxClosedOrders);
        if (forgotten != null) {
            orders.remove(forgotten.orderId());
        }
    }
}
