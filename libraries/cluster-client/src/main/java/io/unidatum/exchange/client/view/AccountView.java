package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An account with its balances, orders and fills. Mutable; read it only on the view's thread. */
public final class AccountView {
    private static final int MAX_ENDED_WITHDRAWALS = 100;

    private final long account;
    private final Map<Integer, BalanceView> balances = new TreeMap<>();
    private final Map<Long, OrderView> openOrders = new TreeMap<>();
    private final Map<String, OrderView> ordersByClientId = new HashMap<>();
    private final ArrayDeque<OrderView> closedOrders = new ArrayDeque<>(0);
    private final ArrayDeque<FillView> fills = new ArrayDeque<>(0);
    private final Map<Integer, PositionView> positions = new TreeMap<>();
    private final Map<Integer, LimitsView> limits = new TreeMap<>();
    private final Map<Long, ConnectionView> connections = new TreeMap<>(Long::compareUnsigned);
    private final Map<Long, WithdrawalView> openWithdrawals = new TreeMap<>(Long::compareUnsigned);
    private final ArrayDeque<WithdrawalView> endedWithdrawals = new ArrayDeque<>(0);
    private final Map<Integer, ProtectionView> protections = new TreeMap<>();
    private final List<AccountView> subAccounts = new ArrayList<>(0);
    private AccountView master = this;
    private String name = "";
    private TradingVolume volume;
    private int earnedTier = FeeSchedule.NONE;
    private LimitsView accountLimits = LimitsView.NONE;
    private long deadManTimeout;
    private long deadManDeadline;
    private boolean deadManCoversFirm;
    private long accountSequence;
    private AccountStatus status = AccountStatus.ACTIVE;
    private int feeTier;
    private long maxOpenOrders;
    private long maxOrdersPerSecond;
    private long maxMissingOrderId;
    private long maxMissingSequence;
    private long fundsSequence;

    AccountView(final long account) {
        this.account = account;
    }

    public long account() {
        return account;
    }

    /** The account sequence of the account's last event. */
    public long accountSequence() {
        return accountSequence;
    }

    /** The status, which determines whether the account may trade. */
    public AccountStatus status() {
        return status;
    }

    /** Whether neither the account nor its master is blocked. */
    public boolean isActive() {
        return status == AccountStatus.ACTIVE && master.status == AccountStatus.ACTIVE;
    }

    /** The fee tier that an operator assigned to the firm. */
    public int feeTier() {
        return master.feeTier;
    }

    /** The tier that the firm has earned by volume; {@link FeeSchedule#NONE} if there is none. */
    public int earnedTier() {
        return master.earnedTier;
    }

    /** The firm's volume in the 30 days before a {@linkplain TradingVolume#day day}, in the volume asset. */
    public long volumeBefore(final long day) {
        return master.volume == null ? 0 : master.volume.before(day);
    }

    /** The firm's master account: this one, unless it is a sub-account. */
    public AccountView master() {
        return master;
    }

    public boolean isSubAccount() {
        return master != this;
    }

    /** A sub-account's name; empty for other accounts. */
    public String name() {
        return name;
    }

    /** A master's sub-accounts, in order of id; unmodifiable. */
    public List<AccountView> subAccounts() {
        return Collections.unmodifiableList(subAccounts);
    }

    /** This account, then its sub-accounts. */
    public Stream<AccountView> withSubAccounts() {
        return Stream.concat(Stream.of(this), subAccounts.stream());
    }

    /** All accounts of the firm, the master first. */
    public Stream<AccountView> firm() {
        return master.withSubAccounts();
    }

    /** The enabled market-maker protections, by instrument id; unmodifiable. */
    public Map<Integer, ProtectionView> protections() {
        return Collections.unmodifiableMap(protections);
    }

    /** Maximum number of open orders; 0 if the exchange-wide limit applies. */
    public long maxOpenOrders() {
        return maxOpenOrders;
    }

    /** Maximum number of new orders and amendments per second; 0 for no limit. */
    public long maxOrdersPerSecond() {
        return maxOrdersPerSecond;
    }

    /** Returns the balance of an asset, or null if the account never held it. */
    public BalanceView balance(final int assetId) {
        return balances.get(assetId);
    }

    /** The account's balances in order of asset id, unmodifiable. */
    public Collection<BalanceView> balances() {
        return Collections.unmodifiableCollection(balances.values());
    }

    /** The account's positions in order of instrument id, including flat ones with a history; unmodifiable. */
    public Collection<PositionView> positions() {
        return Collections.unmodifiableCollection(positions.values());
    }

    /** Returns the position in an instrument, or null if the account never traded it. */
    public PositionView position(final int instrumentId) {
        return positions.get(instrumentId);
    }

    /** The account's default risk limits, which apply to instruments without an override. */
    public LimitsView limits() {
        return accountLimits;
    }

    /** The per-instrument limit overrides, by instrument id; unmodifiable. */
    public Map<Integer, LimitsView> instrumentLimits() {
        return Collections.unmodifiableMap(limits);
    }

    /** Returns the effective limits for an instrument: its override, or else the account's defaults. */
    public LimitsView limits(final int instrumentId) {
        return limits.getOrDefault(instrumentId, accountLimits);
    }

    /** The account's logical connections that are open or lost, in order of id; unmodifiable. */
    public Collection<ConnectionView> connections() {
        return Collections.unmodifiableCollection(connections.values());
    }

    /** The dead-man timeout in ns; 0 if the timer is off. */
    public long deadManTimeout() {
        return deadManTimeout;
    }

    /** The cluster time, in ns, at which all orders are cancelled unless the timer is set again; 0 if it is off. */
    public long deadManDeadline() {
        return deadManDeadline;
    }

    /** Whether the dead-man timer also cancels the orders of sub-accounts. */
    public boolean deadManCoversFirm() {
        return deadManCoversFirm;
    }

    /** The open orders, oldest first; unmodifiable. */
    public Collection<OrderView> openOrders() {
        return Collections.unmodifiableCollection(openOrders.values());
    }

    /** The closed orders that the view keeps, most recently closed first; unmodifiable. */
    public Collection<OrderView> closedOrders() {
        return Collections.unmodifiableCollection(closedOrders);
    }

    /**
     * Returns an upper bound on the ids of closed orders that the view lacks, because they predate its state image or
     * were evicted. Returns 0 if the view has all of the account's orders.
     */
    public long maxMissingOrderId() {
        return maxMissingOrderId;
    }

    /** An upper bound on the global sequence of any event of the closed orders that the view lacks. */
    public long maxMissingSequence() {
        return maxMissingSequence;
    }

    /** The fills that the view keeps, newest first; unmodifiable. */
    public Collection<FillView> fills() {
        return Collections.unmodifiableCollection(fills);
    }

    /**
     * The global sequence of the last deposit, withdrawal or end of a withdrawal, or transfer within a master's firm;
     * after a state image, the image's sequence, which may be later.
     */
    public long fundsSequence() {
        return fundsSequence;
    }

    /** The withdrawals that are held, oldest first; unmodifiable. */
    public Collection<WithdrawalView> openWithdrawals() {
        return Collections.unmodifiableCollection(openWithdrawals.values());
    }

    /** Returns an open or recently ended withdrawal, or null if it is unknown or was evicted. */
    public WithdrawalView withdrawal(final long withdrawalId) {
        final WithdrawalView open = openWithdrawals.get(withdrawalId);
        return open != null
                ? open
                : endedWithdrawals.stream()
                        .filter(ended -> ended.withdrawalId() == withdrawalId)
                        .findFirst()
                        .orElse(null);
    }

    void subAccountOf(final AccountView owner, final String newName) {
        if (master != owner) {
            master = owner;
            owner.subAccounts.add(this);
        }
        name = newName;
    }

    void earnedTier(final int tier) {
        earnedTier = tier;
    }

    void traded(final long day, final long amount) {
        if (master.volume == null) {
            master.volume = new TradingVolume();
        }
        master.volume.add(day, amount);
    }

    void forgetVolume() {
        volume = null;
    }

    void protection(final ProtectionView protection) {
        if (protection.quantity() == 0) {
            protections.remove(protection.instrumentId());
        } else {
            protections.put(protection.instrumentId(), protection);
        }
    }

    void fundsSequence(final long sequence) {
        fundsSequence = sequence;
    }

    void withdrawal(final WithdrawalView withdrawal) {
        fundsSequence = withdrawal.sequence();
        if (withdrawal.state() == WithdrawalState.HELD) {
            openWithdrawals.put(withdrawal.withdrawalId(), withdrawal);
            return;
        }
        openWithdrawals.remove(withdrawal.withdrawalId());
        endedWithdrawals.addFirst(withdrawal);
        if (endedWithdrawals.size() > MAX_ENDED_WITHDRAWALS) {
            endedWithdrawals.removeLast();
        }
    }

    BalanceView balanceOf(final int assetId) {
        return balances.computeIfAbsent(assetId, id -> new BalanceView(account, id));
    }

    PositionView positionOf(final int instrumentId) {
        return positions.computeIfAbsent(instrumentId, PositionView::new);
    }

    void limits(final int instrumentId, final LimitsView newLimits) {
        if (instrumentId == 0) {
            accountLimits = newLimits;
        } else if (newLimits.equals(LimitsView.NONE)) {
            limits.remove(instrumentId);
        } else {
            limits.put(instrumentId, newLimits);
        }
    }

    void connection(final ConnectionView connection) {
        if (connection.state() == ConnectionState.CLOSED) {
            connections.remove(connection.connectionId());
        } else {
            connections.put(connection.connectionId(), connection);
        }
    }

    void deadManCoversFirm(final boolean coversFirm) {
        this.deadManCoversFirm = coversFirm;
    }

    void deadManTimer(final long timeout, final long deadline) {
        this.deadManTimeout = timeout;
        this.deadManDeadline = deadline;
    }

    /** The newest order with this client order id, null if none is known. */
    OrderView orderByClientId(final String clientOrderId) {
        return ordersByClientId.get(clientOrderId);
    }

    void open(final OrderView order) {
        openOrders.put(order.orderId(), order);
        if (!order.clientOrderId().isEmpty()) {
            ordersByClientId.put(order.clientOrderId(), order);
        }
    }

    /** Moves an order to the closed list. Returns the order evicted to make room, or null if there is none. */
    OrderView close(final OrderView order, final int maxClosedOrders) {
        openOrders.remove(order.orderId());
        closedOrders.addFirst(order);
        if (closedOrders.size() <= maxClosedOrders) {
            return null;
        }
        final OrderView forgotten = closedOrders.removeLast();
        forgotten(forgotten.orderId(), forgotten.lastSequence());
        ordersByClientId.remove(forgotten.clientOrderId(), forgotten);
        return forgotten;
    }

    void forgotten(final long orderId, final long sequence) {
        maxMissingOrderId = Math.max(maxMissingOrderId, orderId);
        maxMissingSequence = Math.max(maxMissingSequence, sequence);
    }

    void fill(final FillView fill, final int maxFills) {
        fills.addFirst(fill);
        if (fills.size() > maxFills) {
            fills.removeLast();
        }
    }

    void accountSequence(final long sequence) {
        this.accountSequence = sequence;
    }

    void terms(final AccountStatus newStatus, final int tier, final long openOrderLimit, final long orderRateLimit) {
        this.status = newStatus;
        this.feeTier = tier;
        this.maxOpenOrders = openOrderLimit;
        this.maxOrdersPerSecond = orderRateLimit;
    }
}
