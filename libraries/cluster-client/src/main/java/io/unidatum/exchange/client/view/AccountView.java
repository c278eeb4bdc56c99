package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.collections.ArrayUtil;

/**
 * An account with its balances, positions and orders. Mutable; read it only on the view's thread.
 *
 * <p>A gateway holds millions of these, so a field that most accounts do not use belongs in {@link AccountExtras}.
 */
public final class AccountView {
    private static final PositionView[] NO_POSITIONS = {};
    private static final Comparator<PositionView> BY_INSTRUMENT = Comparator.comparingInt(PositionView::instrumentId);

    private final long account;
    private long[] balances = PackedBalances.NONE;
    private PositionView[] positions = NO_POSITIONS;
    private AccountExtras extras = AccountExtras.NONE;
    // To save memory, the two order chains and the trading volume are null while they are empty.
    private OrderChain openOrders;
    private OrderChain closedOrders;
    private TradingVolume volume;

    private short feeTier;
    private short earnedTier = FeeSchedule.NONE;
    private int maxOpenOrders;
    private int maxOrdersPerSecond;
    private long fundsSequence;
    private long fillSequence;
    private long maxMissingOrderId;
    private long maxMissingSequence;
    private long maxMissingTime;

    AccountView(final long account) {
        this.account = account;
    }

    public long account() {
        return account;
    }

    /** The status, which determines whether the account may trade. */
    public AccountStatus status() {
        return extras.status;
    }

    /** The status that applies: a sub-account is also blocked or closed while its master is. */
    public AccountStatus effectiveStatus() {
        if (isClosed()) {
            return AccountStatus.CLOSED;
        }
        return isActive() ? AccountStatus.ACTIVE : AccountStatus.BLOCKED;
    }

    /** Whether the account or its master is closed. */
    public boolean isClosed() {
        return status() == AccountStatus.CLOSED || master().status() == AccountStatus.CLOSED;
    }

    /** Whether neither the account nor its master is blocked or closed. */
    public boolean isActive() {
        return status() == AccountStatus.ACTIVE && master().status() == AccountStatus.ACTIVE;
    }

    /** The fee tier that an operator assigned to the firm. */
    public int feeTier() {
        return master().feeTier;
    }

    /** The tier that the firm has earned by volume; {@link FeeSchedule#NONE} if there is none. */
    public int earnedTier() {
        return master().earnedTier;
    }

    /** The firm's volume in the 30 days before a {@linkplain TradingVolume#day day}, in the volume asset. */
    public long volumeBefore(final long day) {
        return master().volume == null ? 0 : master().volume.before(day);
    }

    /** The firm's master account: this one, unless it is a sub-account. */
    public AccountView master() {
        return isSubAccount() ? extras.master : this;
    }

    public boolean isSubAccount() {
        return extras.master != null;
    }

    /** A sub-account's name; empty for other accounts. */
    public String name() {
        return extras.name;
    }

    /** A master's sub-accounts, in order of id; unmodifiable. */
    public List<AccountView> subAccounts() {
        return Collections.unmodifiableList(extras.subAccounts);
    }

    /** This account, then its sub-accounts. */
    public Stream<AccountView> withSubAccounts() {
        return Stream.concat(Stream.of(this), extras.subAccounts.stream());
    }

    /** All accounts of the firm, the master first. */
    public Stream<AccountView> firm() {
        return master().withSubAccounts();
    }

    /** The enabled market-maker protections, by instrument id; unmodifiable. */
    public Map<Integer, ProtectionView> protections() {
        return Collections.unmodifiableMap(extras.protections);
    }

    /** Maximum number of open orders; 0 if the exchange-wide limit applies. */
    public long maxOpenOrders() {
        return Integer.toUnsignedLong(maxOpenOrders);
    }

    /** Maximum number of new orders and amendments per second; 0 for no limit. */
    public long maxOrdersPerSecond() {
        return Integer.toUnsignedLong(maxOrdersPerSecond);
    }

    /** Returns the balance of an asset, or null if there is none. Zero balances are eventually evicted. */
    public BalanceView balance(final int assetId) {
        return PackedBalances.get(balances, account, assetId);
    }

    /** The account's balances in order of asset id, unmodifiable. */
    public Collection<BalanceView> balances() {
        return PackedBalances.all(balances, account);
    }

    /** The account's positions in order of instrument id, including flat ones with a history; unmodifiable. */
    public Collection<PositionView> positions() {
        return List.of(positions);
    }

    /** Returns the position in an instrument, or null if there is none. */
    public PositionView position(final int instrumentId) {
        final int index = Arrays.binarySearch(positions, new PositionView(instrumentId), BY_INSTRUMENT);
        return index < 0 ? null : positions[index];
    }

    /** The account's default risk limits, which apply to instruments without an override. */
    public LimitsView limits() {
        return extras.accountLimits;
    }

    /** The per-instrument limit overrides, by instrument id; unmodifiable. */
    public Map<Integer, LimitsView> instrumentLimits() {
        return Collections.unmodifiableMap(extras.limits);
    }

    /** Returns the effective limits for an instrument: its override, or else the account's defaults. */
    public LimitsView limits(final int instrumentId) {
        return extras.limits.getOrDefault(instrumentId, extras.accountLimits);
    }

    /** The account's logical connections that are open or lost, in order of id; unmodifiable. */
    public Collection<ConnectionView> connections() {
        return Collections.unmodifiableCollection(extras.connections.values());
    }

    /** The dead-man timeout in ns; 0 if the timer is off. */
    public long deadManTimeout() {
        return extras.deadManTimeout;
    }

    /** The cluster time, in ns, at which all orders are cancelled unless the timer is set again; 0 if it is off. */
    public long deadManDeadline() {
        return extras.deadManDeadline;
    }

    /** Whether the dead-man timer's last change was that it ran out; false if that was before the state image. */
    public boolean deadManHasFired() {
        return extras.deadManHasFired;
    }

    /** Whether the dead-man timer also cancels the orders of sub-accounts. */
    public boolean deadManCoversFirm() {
        return extras.deadManCoversFirm;
    }

    /** The open orders, oldest first; unmodifiable. */
    public Collection<OrderView> openOrders() {
        return openOrders == null ? List.of() : openOrders.sortedById();
    }

    /**
     * Returns the open orders lazily, in order of id.
     *
     * @param cursor the order to start at. If it is null or not one of the open orders, all are returned.
     */
    public Stream<OrderView> openOrders(final OrderView cursor, final boolean oldestFirst) {
        if (openOrders == null) {
            return Stream.empty();
        }
        final OrderChain sorted = openOrders.sortedById();
        if (cursor != null && cursor.isOpen() && cursor.account() == account) {
            return OrderChain.walk(cursor, oldestFirst);
        }
        return OrderChain.walk(oldestFirst ? sorted.first() : sorted.last(), oldestFirst);
    }

    /** The closed orders that the view keeps, most recently closed first; unmodifiable. */
    public Collection<OrderView> closedOrders() {
        return closedOrders == null
                ? List.of()
                : OrderChain.walk(closedOrders.last(), false).toList();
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

    /** An upper bound on the cluster time, in ns, at which a closed order that the view lacks was accepted. */
    public long maxMissingTime() {
        return maxMissingTime;
    }

    /** The global sequence of the account's last fill; 0 if it has had none since the state image. */
    public long fillSequence() {
        return fillSequence;
    }

    /**
     * Returns the global sequence of the account's last deposit or withdrawal event or, for a master account, of the
     * last transfer within its firm. The result is an upper bound: it is also raised to the sequence of a loaded state
     * image, and to that of the last change of an evicted zero balance.
     */
    public long fundsSequence() {
        return fundsSequence;
    }

    /** The withdrawals that are held, oldest first; unmodifiable. */
    public Collection<WithdrawalView> openWithdrawals() {
        return Collections.unmodifiableCollection(extras.openWithdrawals.values());
    }

    /** Returns an open or recently ended withdrawal, or null if it is unknown or was evicted. */
    public WithdrawalView withdrawal(final long withdrawalId) {
        final WithdrawalView open = extras.openWithdrawals.get(withdrawalId);
        return open != null ? open : extras.endedWithdrawals.get(withdrawalId);
    }

    void subAccountOf(final AccountView owner, final String newName) {
        if (master() != owner) {
            edit(own -> own.master = owner);
            owner.edit(own -> own.addSubAccount(this));
        }
        edit(own -> own.name = newName);
    }

    void earnedTier(final int tier) {
        earnedTier = (short) tier;
    }

    void traded(final long day, final long amount) {
        final AccountView master = master();
        if (master.volume == null) {
            master.volume = new TradingVolume();
        }
        master.volume.add(day, amount);
    }

    void forgetVolume() {
        volume = null;
    }

    void protection(final ProtectionView protection) {
        final ProtectionView enabled = protection.quantity() == 0 ? null : protection;
        edit(own -> own.protections = AccountExtras.with(own.protections, protection.instrumentId(), enabled));
    }

    void fundsSequence(final long sequence) {
        fundsSequence = sequence;
    }

    void fillSequence(final long sequence) {
        fillSequence = sequence;
    }

    void withdrawal(final WithdrawalView withdrawal) {
        fundsSequence = withdrawal.sequence();
        final long id = withdrawal.withdrawalId();
        final boolean isOpen = withdrawal.state() == WithdrawalState.HELD;
        edit(own -> {
            own.openWithdrawals = AccountExtras.with(own.openWithdrawals, id, isOpen ? withdrawal : null);
            own.endedWithdrawals = AccountExtras.with(own.endedWithdrawals, id, isOpen ? null : withdrawal);
        });
    }

    void forgetEndedWithdrawal(final long withdrawalId) {
        edit(own -> own.endedWithdrawals = AccountExtras.with(own.endedWithdrawals, withdrawalId, null));
    }

    void balance(final BalanceView balance) {
        balances = PackedBalances.put(balances, balance);
    }

    void forgetIfUnchanged(final BalanceView zero) {
        if (zero.equals(balance(zero.assetId()))) {
            balances = PackedBalances.remove(balances, zero.assetId());
            fundsSequence = Math.max(fundsSequence, zero.sequence());
        }
    }

    PositionView positionOf(final int instrumentId) {
        PositionView position = position(instrumentId);
        if (position == null) {
            position = new PositionView(instrumentId);
            positions = ArrayUtil.add(positions, position);
            Arrays.sort(positions, BY_INSTRUMENT);
        }
        return position;
    }

    void forgetIfBlank(final PositionView held) {
        if (held.position().isBlank()) {
            positions = ArrayUtil.remove(positions, held);
        }
    }

    void limits(final int instrumentId, final LimitsView newLimits) {
        final LimitsView set = newLimits.equals(LimitsView.NONE) ? null : newLimits;
        if (instrumentId == 0) {
            edit(own -> own.accountLimits = set == null ? LimitsView.NONE : set);
        } else {
            edit(own -> own.limits = AccountExtras.with(own.limits, instrumentId, set));
        }
    }

    void connection(final ConnectionView connection) {
        final ConnectionView live = connection.state() == ConnectionState.CLOSED ? null : connection;
        edit(own -> own.connections = AccountExtras.with(own.connections, connection.connectionId(), live));
    }

    void deadManHasFired(final boolean hasFired) {
        edit(own -> own.deadManHasFired = hasFired);
    }

    void deadManCoversFirm(final boolean coversFirm) {
        edit(own -> own.deadManCoversFirm = coversFirm);
    }

    void deadManTimer(final long timeout, final long deadline) {
        edit(own -> {
            own.deadManTimeout = timeout;
            own.deadManDeadline = deadline;
        });
    }

    void open(final OrderView order) {
        if (openOrders == null) {
            openOrders = new OrderChain();
        }
        openOrders.append(order);
    }

    /** Moves an order to the closed ones. Returns the order to evict if there are now too many, otherwise null. */
    OrderView close(final OrderView order, final int maxClosedOrders) {
        openOrders.unlink(order);
        if (openOrders.isEmpty()) {
            openOrders = null;
        }
        if (closedOrders == null) {
            closedOrders = new OrderChain();
        }
        closedOrders.append(order);
        return closedOrders.size() > maxClosedOrders ? closedOrders.first() : null;
    }

    void forget(final OrderView closed) {
        closedOrders.unlink(closed);
        if (closedOrders.isEmpty()) {
            closedOrders = null;
        }
        forgotten(closed.orderId(), closed.lastSequence(), closed.acceptedTime());
    }

    void forgotten(final long orderId, final long sequence, final long acceptedTime) {
        maxMissingOrderId = Math.max(maxMissingOrderId, orderId);
        maxMissingSequence = Math.max(maxMissingSequence, sequence);
        maxMissingTime = Math.max(maxMissingTime, acceptedTime);
    }

    void terms(final AccountStatus newStatus, final int tier, final long openOrderLimit, final long orderRateLimit) {
        edit(own -> own.status = newStatus);
        this.feeTier = (short) tier;
        this.maxOpenOrders = (int) openOrderLimit;
        this.maxOrdersPerSecond = (int) orderRateLimit;
    }

    private void edit(final Consumer<AccountExtras> change) {
        final AccountExtras own = extras == AccountExtras.NONE ? new AccountExtras() : extras;
        change.accept(own);
        extras = own.isEmpty() ? AccountExtras.NONE : own;
    }
}
