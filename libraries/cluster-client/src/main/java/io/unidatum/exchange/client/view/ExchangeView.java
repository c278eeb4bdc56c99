package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.BookBuilder;
import io.unidatum.exchange.protocol.FeeSchedule;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * A read model of the exchange: assets, instruments, accounts, keys, balances, open orders, and a bounded history of
 * closed orders and fills. Load it from a state image, then apply the journal from that point.
 *
 * <p>Neither the view nor the objects it returns are thread safe. Use them on the journal reader's thread, or guard
 * both the reader's duty cycle and every access with the same lock.
 */
public final class ExchangeView implements JournalHandler, SnapshotMessageHandler {
    /** The number of fills that the view keeps of one order. */
    public static final int MAX_FILLS_PER_ORDER = 200;

    private static final int MAX_CLOSED_ORDERS_PER_ACCOUNT = 1_000;
    private static final long DEFAULT_HISTORY_BYTES = 16 << 20;

    private final ViewState state;
    private final ViewImage image;
    private final ViewEvents events;
    private boolean betweenCommands = true;

    /** Creates an empty view with a small history cache. */
    public ExchangeView() {
        this(DEFAULT_HISTORY_BYTES);
    }

    /** Creates an empty view whose history cache has the given size in bytes. */
    public ExchangeView(final long historyBytes) {
        this(historyBytes, MAX_CLOSED_ORDERS_PER_ACCOUNT, MAX_FILLS_PER_ORDER);
    }

    /**
     * Creates an empty view.
     *
     * @param historyBytes the heap that the closed orders, fills and other history of all accounts may take together.
     * @param maxClosedOrders closed orders retained per account, so that a busy account does not displace all others.
     * @param maxFillsPerOrder fills retained per order; the order's totals still include every fill.
     */
    public ExchangeView(final long historyBytes, final int maxClosedOrders, final int maxFillsPerOrder) {
        state = new ViewState(historyBytes, maxClosedOrders, maxFillsPerOrder);
        image = new ViewImage(state);
        events = new ViewEvents(state);
    }

    /** Sets the change listener. To notify several listeners, compose them into one. */
    public ExchangeView listener(final ExchangeViewListener newListener) {
        events.listener(newListener);
        return this;
    }

    /** The public books, whose orders are this view's. They are flushed at the end of a frame. */
    public BookBuilder<Book> books() {
        return state.books;
    }

    /** Empties the view and releases its memory. The header of a state image has the same effect. */
    public void clear() {
        state.clear();
        betweenCommands = true;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        image.onMessage(templateId, buffer, offset, blockLength, version);
        state.books.onSnapshotMessage(templateId, buffer, offset, blockLength, version);
        state.history.trim();
        betweenCommands = true;
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        state.books.onEvent(time, templateId, buffer, offset, blockLength, version);
        betweenCommands = false;
        events.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        state.time = time;
    }

    @Override
    public void onGap(final long nextSequence) {
        events.listener().onGap(nextSequence);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        state.sequence = lastSequence;
        state.trailing.endExecution();
        betweenCommands = true;
        events.listener().onCommandEnd(lastSequence);
        // Trim the cache last, so that listeners can still look up the orders that this command has closed.
        state.history.trim();
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        state.sequence = lastSequence;
        if (betweenCommands || state.books.hasManyChanges()) {
            state.books.flush();
        }
        events.listener().onFrameEnd(lastSequence);
        // A large command must not grow the cache beyond its budget either.
        state.history.trim();
    }

    /** The global sequence of the last event in the view; 0 if there is none. */
    public long sequence() {
        return state.sequence;
    }

    /**
     * Whether all events of the last command have been applied. A large command spans several frames, and the view is
     * not consistent between them.
     */
    public boolean isBetweenCommands() {
        return betweenCommands;
    }

    /** The global sequence of the event being applied, or of the last event when called between events. */
    public long eventSequence() {
        return events.sequence();
    }

    /** The SBE template id of the event identified by {@link #eventSequence()}. */
    public int eventTemplateId() {
        return events.templateId();
    }

    /** The cluster time of the last applied event, in ns. */
    public long time() {
        return state.time;
    }

    /** The version of the events' encoding that the cluster uses. */
    public int encodingVersion() {
        return state.encodingVersion;
    }

    /** The estimated size of the history cache, in bytes. */
    public long historyBytes() {
        return state.history.bytes();
    }

    /** Returns the asset with this id, or null if there is none. */
    public AssetView asset(final int assetId) {
        return state.assets.get(assetId);
    }

    /** Looks up an asset by name, such as {@code DEC}. Returns null if there is none. */
    public AssetView asset(final String name) {
        return state.assetsByName.get(name);
    }

    /** All assets, in order of id. */
    public Collection<AssetView> assets() {
        return Collections.unmodifiableCollection(state.assets.values());
    }

    /** Returns an asset's withdrawal rules, or null if none were set, in which case withdrawals are disabled. */
    public WithdrawalRulesView withdrawalRules(final int assetId) {
        return state.withdrawalRules.get(assetId);
    }

    /** Returns the instrument with this id, or null if there is none. */
    public InstrumentView instrument(final int instrumentId) {
        return state.instruments.get(instrumentId);
    }

    /** Looks up an instrument by symbol, such as {@code DEC/USD}. Returns null if there is none. */
    public InstrumentView instrument(final String symbol) {
        return state.instrumentsBySymbol.get(symbol);
    }

    /** All instruments, in order of id. */
    public Collection<InstrumentView> instruments() {
        return Collections.unmodifiableCollection(state.instruments.values());
    }

    /** Returns the account with this id, or null if there is none. */
    public AccountView account(final long account) {
        return state.account(account);
    }

    /** Copies all accounts and sorts them by id, which is too slow to do for each request. */
    public Collection<AccountView> accounts() {
        return state.accounts
                .values()
                .sorted(Comparator.comparing(AccountView::account, Long::compareUnsigned))
                .toList();
    }

    /** Visits all accounts in no particular order. */
    public void forEachAccount(final Consumer<AccountView> visitor) {
        state.accounts.values().forEach(visitor);
    }

    /** Returns the API key with this id, or null if there is none. */
    public ApiKeyView apiKey(final long apiKeyId) {
        return state.apiKeys.get(apiKeyId);
    }

    /** Copies all API keys and sorts them by id, which is too slow to do for each request. */
    public Collection<ApiKeyView> apiKeys() {
        return state.apiKeys
                .values()
                .sorted(Comparator.comparing(ApiKeyView::apiKeyId, Long::compareUnsigned))
                .toList();
    }

    /** A key's spending limits, in order of asset id; empty if it may spend without limit. */
    public List<SpendingView> spendingLimits(final long apiKeyId) {
        final Map<Integer, SpendingView> limits = state.spending.get(apiKeyId);
        return limits == null ? List.of() : List.copyOf(limits.values());
    }

    /** Returns the fee tier with this number, or null if there is none. */
    public FeeTierView feeTier(final int feeTier) {
        return state.feeTiers.get(feeTier);
    }

    /** All fee tiers, in order of number. */
    public Collection<FeeTierView> feeTiers() {
        return Collections.unmodifiableCollection(state.feeTiers.values());
    }

    /** The fee rates and volume thresholds. The caller must not modify them. */
    public FeeSchedule fees() {
        return state.fees;
    }

    /** Returns the fee rates for an account's new orders in an instrument. Instrument id 0 gives the default rates. */
    public FeeSchedule.Rates rates(final AccountView account, final int instrumentId) {
        return state.fees.exists(account.feeTier())
                ? new FeeSchedule.Rates(
                        state.fees.makerRate(instrumentId, account.feeTier(), account.earnedTier()),
                        state.fees.takerRate(instrumentId, account.feeTier(), account.earnedTier()))
                : new FeeSchedule.Rates(0, 0);
    }

    /** Looks up a principal by public key (64 lower-case hex digits). Returns null if the key never had a role. */
    public PrincipalView principal(final String publicKeyHex) {
        return state.principals.get(publicKeyHex);
    }

    /** All principals that ever had a role, in order of key. */
    public Collection<PrincipalView> principals() {
        return Collections.unmodifiableCollection(state.principals.values());
    }

    /** Returns an open or recently closed order, or null if it is unknown or was evicted. */
    public OrderView order(final long orderId) {
        return state.orders.get(orderId);
    }

    /**
     * Backfills the history of an order that was loaded from a state image. Has no effect if the order was evicted or
     * has already been backfilled.
     */
    public void restore(final OrderBackfill past) {
        final OrderView order = state.orders.get(past.orderId());
        if (order == null) {
            return;
        }
        order.restoreTimes(past, state.imageSequence);
        if (!past.fills().isEmpty()) {
            state.restoreFills(order, past.fills());
            state.history.trim();
        }
    }

    /** Returns the account's newest retained order with this client order id, open or closed; null if there is none. */
    public OrderView order(final long account, final String clientOrderId) {
        return orders(account, clientOrderId).findFirst().orElse(null);
    }

    /** Returns the account's retained orders with this client order id, newest first; empty if the id is null. */
    public Stream<OrderView> orders(final long account, final String clientOrderId) {
        return clientOrderId == null ? Stream.empty() : state.ordersByClientId.find(account, clientOrderId);
    }

    /** Returns the ids of all open orders, in ascending order. */
    public long[] openOrderIds() {
        final long[] ids = state.orders
                .values()
                .filter(OrderView::isOpen)
                .mapToLong(OrderView::orderId)
                .toArray();
        Arrays.sort(ids);
        return ids;
    }
}
