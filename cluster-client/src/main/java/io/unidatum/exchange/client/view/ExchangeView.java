package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.protocol.FeeSchedule;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * The exchange as a reader of the journal knows it: assets, instruments, accounts, keys, balances, open orders, and a
 * bounded history of closed orders and fills. Fill it from a state image, then from the journal behind it.
 *
 * <p>Not thread safe, and neither is what it gives out: use it on the thread that steps the journal reader, or hold one
 * lock around the reader's steps and every use of the view.
 */
public final class ExchangeView implements JournalHandler, SnapshotMessageHandler {
    private final ViewState state;
    private final ViewImage image;
    private final ViewEvents events;
    private boolean betweenCommands = true;

    /**
     * Makes an empty view with the default limits: 1,000 closed orders and 1,000 fills an account, 200 fills an order.
     */
    public ExchangeView() {
        this(1_000, 1_000, 200);
    }

    /**
     * Makes an empty view.
     *
     * @param maxClosedOrders kept of each account.
     * @param maxFills kept of each account.
     * @param maxFillsPerOrder kept of each order; totals are right beyond it.
     */
    public ExchangeView(final int maxClosedOrders, final int maxFills, final int maxFillsPerOrder) {
        state = new ViewState(maxClosedOrders, maxFills, maxFillsPerOrder);
        image = new ViewImage(state);
        events = new ViewEvents(state);
    }

    /** Sets who is told of changes. Several listeners are composed by the caller. */
    public ExchangeView listener(final ExchangeViewListener newListener) {
        events.listener(newListener);
        return this;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        image.onMessage(templateId, buffer, offset, blockLength, version);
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
        events.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        state.time = time;
    }

    @Override
    public void onGap(final long nextSequence) {
        events.listener().onGap(nextSequence);
    }

    @Override
    public void onFrameEnd(
            final long lastSequence, final long position, final long chainHash, final boolean lastOfCommand) {
        state.sequence = lastSequence;
        betweenCommands = lastOfCommand;
        events.listener().onFrameEnd(lastSequence, lastOfCommand);
    }

    /** The global sequence of the last event in the view; 0 if there is none. */
    public long sequence() {
        return state.sequence;
    }

    /**
     * Whether all that the last command did is in the view. The events of a large one fill several frames, and what
     * stands between two of them never was the state of the exchange.
     */
    public boolean isBetweenCommands() {
        return betweenCommands;
    }

    /** The global sequence of the event that the listener is being told of; between events, that of the last one. */
    public long eventSequence() {
        return events.sequence();
    }

    /** The template id, in the schema of events, of the event that {@link #eventSequence()} belongs to. */
    public int eventTemplateId() {
        return events.templateId();
    }

    /** The cluster time, in ns, of the command whose event the view took in last. */
    public long time() {
        return state.time;
    }

    /** The version of the events' encoding that the cluster uses. */
    public int encodingVersion() {
        return state.encodingVersion;
    }

    /** Whether the genesis command has been given. */
    public boolean isInitialised() {
        return state.isInitialised;
    }

    /** The name of this exchange as given by the genesis command; empty before that. */
    public String clusterName() {
        return state.clusterName;
    }

    /** Null if there is no such asset. */
    public AssetView asset(final int assetId) {
        return state.assets.get(assetId);
    }

    /** By a name such as {@code DEC}; null if there is no such asset. */
    public AssetView asset(final String name) {
        return state.assetsByName.get(name);
    }

    /** All assets, in order of id. */
    public Collection<AssetView> assets() {
        return Collections.unmodifiableCollection(state.assets.values());
    }

    /** Null if nothing was ever set: there are no withdrawals of the asset then. */
    public WithdrawalRulesView withdrawalRules(final int assetId) {
        return state.withdrawalRules.get(assetId);
    }

    /** Null if there is no such instrument. */
    public InstrumentView instrument(final int instrumentId) {
        return state.instruments.get(instrumentId);
    }

    /** By a symbol such as {@code DEC/USD}; null if there is no such instrument. */
    public InstrumentView instrument(final String symbol) {
        return state.instrumentsBySymbol.get(symbol);
    }

    /** All instruments, in order of id. */
    public Collection<InstrumentView> instruments() {
        return Collections.unmodifiableCollection(state.instruments.values());
    }

    /** Null if there is no such account. */
    public AccountView account(final long account) {
        return state.account(account);
    }

    /** All accounts, in order of id. */
    public Collection<AccountView> accounts() {
        return Collections.unmodifiableCollection(state.sortedAccounts.values());
    }

    /** Null if there is no such key. */
    public ApiKeyView apiKey(final long apiKeyId) {
        return state.apiKeys.get(apiKeyId);
    }

    /** All API keys, in order of id. */
    public Collection<ApiKeyView> apiKeys() {
        return Collections.unmodifiableCollection(state.apiKeys.values());
    }

    /** A key's spending limits, in order of asset id; empty if it may spend without limit. */
    public List<SpendingView> spendingLimits(final long apiKeyId) {
        final Map<Integer, SpendingView> limits = state.spending.get(apiKeyId);
        return limits == null ? List.of() : List.copyOf(limits.values());
    }

    /** Null if there is no such tier. */
    public FeeTierView feeTier(final int feeTier) {
        return state.feeTiers.get(feeTier);
    }

    /** All fee tiers, in order of number. */
    public Collection<FeeTierView> feeTiers() {
        return Collections.unmodifiableCollection(state.feeTiers.values());
    }

    /** All rates, and the volumes that earn tiers; not to be changed by the caller. */
    public FeeSchedule fees() {
        return state.fees;
    }

    /** What an account's new orders pay in an instrument; with id 0, wherever a market has no rates of its own. */
    public FeeSchedule.Rates rates(final AccountView account, final int instrumentId) {
        return state.fees.exists(account.feeTier())
                ? new FeeSchedule.Rates(
                        state.fees.makerRate(instrumentId, account.feeTier(), account.earnedTier()),
                        state.fees.takerRate(instrumentId, account.feeTier(), account.earnedTier()))
                : new FeeSchedule.Rates(0, 0);
    }

    /** By its public key in 64 lower-case hex digits; null if the key never had a role. */
    public PrincipalView principal(final String publicKeyHex) {
        return state.principals.get(publicKeyHex);
    }

    /** All principals that ever had a role, in order of key. */
    public Collection<PrincipalView> principals() {
        return Collections.unmodifiableCollection(state.principals.values());
    }

    /** An order, open or among the closed ones that are kept; null if it is not known, or no longer. */
    public OrderView order(final long orderId) {
        return state.orders.get(orderId);
    }

    /**
     * Adds to an order what the state image that it came with does not tell. Does nothing if the order is not known any
     * more, or has been told of before.
     */
    public void restore(final OrderPast past) {
        final OrderView order = state.orders.get(past.orderId());
        if (order != null) {
            order.restore(past, state.imageSequence, state.maxFillsPerOrder);
        }
    }

    /** The open order with a client's id, else the one that closed last among those kept; null if there is none. */
    public OrderView order(final long account, final String clientOrderId) {
        final AccountView owner = state.account(account);
        return owner == null ? null : owner.orderByClientId(clientOrderId);
    }
}
