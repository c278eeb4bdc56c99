package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.BookBuilder;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/** The view's data. Changed by {@link ViewImage} and {@link ViewEvents}, read through {@link ExchangeView}. */
final class ViewState {
    private static final int ZERO_BALANCE_BYTES = 168;
    private static final int BLANK_POSITION_BYTES = 160;
    private static final int ENDED_WITHDRAWAL_BYTES = 1_024;

    final HistoryCache history;
    final int maxClosedOrders;
    final int maxFillsPerOrder;
    final Map<Integer, AssetView> assets = new TreeMap<>();
    final Map<String, AssetView> assetsByName = new HashMap<>();
    final Map<Integer, InstrumentView> instruments = new TreeMap<>();
    final Map<String, InstrumentView> instrumentsBySymbol = new HashMap<>();
    private final Map<String, InstrumentView> instrumentsByJoinedName = new HashMap<>();
    final Map<Integer, WithdrawalRulesView> withdrawalRules = new TreeMap<>();
    final Map<Integer, FeeTierView> feeTiers = new TreeMap<>();
    final Map<String, PrincipalView> principals = new TreeMap<>();
    final ShardedMap<ApiKeyView> apiKeys = new ShardedMap<>();
    final Long2ObjectHashMap<Map<Integer, SpendingView>> spending = new Long2ObjectHashMap<>();
    final ShardedMap<OrderView> orders = new ShardedMap<>();
    final BookBuilder<Book> books = new BookBuilder<>(Book::new, orders::get);
    final ClientIdIndex ordersByClientId = new ClientIdIndex();
    final TrailingTriggers trailing = new TrailingTriggers();
    final ShardedMap<AccountView> accounts = new ShardedMap<>();
    FeeSchedule fees = new FeeSchedule();
    int encodingVersion = 1;
    long sequence;
    long time;

    /** Sequence of the last event included in the state image. */
    long imageSequence;

    ViewState(final long historyBytes, final int maxClosedOrders, final int maxFillsPerOrder) {
        this.maxClosedOrders = maxClosedOrders;
        this.history = new HistoryCache(historyBytes);
        this.maxFillsPerOrder = maxFillsPerOrder;
    }

    void clear() {
        assets.clear();
        assetsByName.clear();
        instruments.clear();
        instrumentsBySymbol.clear();
        instrumentsByJoinedName.clear();
        withdrawalRules.clear();
        feeTiers.clear();
        fees = new FeeSchedule();
        principals.clear();
        apiKeys.clear();
        spending.clear();
        books.clear();
        orders.clear();
        ordersByClientId.clear();
        trailing.clear();
        accounts.clear();
        history.clear();
        encodingVersion = 1;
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
        instrument.resting(new RestingOrders(books, instrument.instrumentId()));
        instruments.put(instrument.instrumentId(), instrument);
        instrumentsBySymbol.put(instrument.symbol(), instrument);
        final InstrumentView namesake = instrumentsByJoinedName.put(instrument.compactSymbol(), instrument);
        if (namesake != null) {
            namesake.onJoinedNameCollision();
            instrument.onJoinedNameCollision();
        }
    }

    void put(final long apiKeyId, final SpendingView limit) {
        spending.computeIfAbsent(apiKeyId, key -> new TreeMap<>()).put(limit.assetId(), limit);
    }

    void put(final BalanceView balance) {
        final AccountView owner = accountOf(balance.account());
        owner.balance(balance);
        if (balance.isZero()) {
            history.add(ZERO_BALANCE_BYTES, () -> owner.forgetIfUnchanged(balance));
        }
    }

    void put(final WithdrawalView withdrawal) {
        final AccountView owner = accountOf(withdrawal.account());
        owner.withdrawal(withdrawal);
        if (withdrawal.state() != WithdrawalState.HELD) {
            history.add(ENDED_WITHDRAWAL_BYTES, () -> owner.forgetEndedWithdrawal(withdrawal.withdrawalId()));
        }
    }

    void changePosition(final AccountView owner, final int instrumentId, final Consumer<Position> change) {
        final PositionView held = owner.positionOf(instrumentId);
        change.accept(held.position());
        if (held.position().isBlank()) {
            history.add(BLANK_POSITION_BYTES, () -> owner.forgetIfBlank(held));
        }
    }

    void open(final OrderView order) {
        orders.put(order.orderId(), order);
        ordersByClientId.add(order);
        accountOf(order.account()).open(order);
    }

    void addFill(final OrderView order, final FillView fill) {
        final OrderCacheEntry entry = historyOf(order);
        entry.add(fill);
        history.touch(entry, entry.size());
    }

    void restoreFills(final OrderView order, final List<FillView> fills) {
        final OrderCacheEntry entry = historyOf(order);
        entry.restore(fills);
        if (order.isOpen()) {
            history.touch(entry, entry.size());
        } else {
            // Orders must be evicted in the order in which they closed. Otherwise, a lookup by client order id could
            // take an older order for the newest.
            history.resize(entry, entry.size());
        }
    }

    void close(final OrderView order) {
        trailing.remove(order);
        final OrderCacheEntry entry = historyOf(order);
        history.touch(entry, entry.size());
        final OrderView excess = accountOf(order.account()).close(order, maxClosedOrders);
        if (excess != null) {
            history.evict(excess.history);
        }
    }

    /**
     * Evicts a closed order. The other orders of its list retain its client order id, which is needed to report the
     * list's completion.
     */
    void forget(final OrderView order) {
        orders.remove(order.orderId());
        ordersByClientId.remove(order);
        accountOf(order.account()).forget(order);
        final OrderListing list = order.list();
        for (int i = 0; i < list.size(); i++) {
            final OrderView leg = orders.get(list.id() + i);
            if (leg != null && leg.list().id() == list.id()) {
                leg.onLegEvicted(order);
            }
        }
    }

    private OrderCacheEntry historyOf(final OrderView order) {
        if (order.history == null) {
            order.history = new OrderCacheEntry(this, order);
        }
        return order.history;
    }
}
