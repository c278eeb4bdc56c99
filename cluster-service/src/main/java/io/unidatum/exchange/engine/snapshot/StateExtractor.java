package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.Balances;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
import io.unidatum.exchange.engine.state.Withdrawal;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Cursor;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongHashSet;

/**
 * Writes one page of the response to a {@link StateQuery}. It uses the messages of a snapshot, so clients decode it
 * with the code that loads one. It runs between commands on a single node, and so must not change the state.
 */
public final class StateExtractor {
    private final ExpandableArrayBuffer messages = new ExpandableArrayBuffer();
    private final List<StateExtract.Selected> selected = new ArrayList<>();
    private final LongHashSet described = new LongHashSet();
    private final LongHashSet withdrawing = new LongHashSet();
    private final ExchangeState state;
    private final SnapshotWriter writer;
    private final StateQuery query;
    private final SnapshotOutput output;
    private final AccountSnapshotWriter accounts;
    private final OrderSnapshotWriter orders;
    private final ProtectionSnapshotWriter protections;
    private final RegistrySnapshotWriter registries;
    private int length;
    private int orderCount;

    public StateExtractor(final ExchangeState state, final SnapshotWriter writer, final StateQuery query) {
        this.state = state;
        this.writer = writer;
        this.query = query;
        output = new SnapshotOutput(this::append, writer.version());
        accounts = new AccountSnapshotWriter(output);
        orders = new OrderSnapshotWriter(output);
        protections = new ProtectionSnapshotWriter(output);
        registries = new RegistrySnapshotWriter(output);
    }

    /** Writes the page. Call this once. */
    public StateExtract extract() {
        writer.writeSummary(output);
        final Cursor next = writeAccounts();
        if (!withdrawing.isEmpty()) {
            writeWithdrawals();
        }
        output.end(output.count(), output.hash());
        return new StateExtract(Arrays.copyOf(messages.byteArray(), length), selected, next);
    }

    /** Returns the start of the next page, or null if the scope is exhausted. */
    private Cursor writeAccounts() {
        final long maxCount = output.count() + StateQuery.MAX_LIMIT;
        final Iterator<Account> selection = new QueriedAccounts(state, query).iterator();
        while (selection.hasNext()) {
            final Account account = selection.next();
            if (query.scope().isPaged() && (selected.size() == query.limit() || output.count() >= maxCount)) {
                return new Cursor(account.id, 0);
            }
            selected.add(new StateExtract.Selected(account.id, account.openOrders));
            describe(account.master);
            describe(account);
            writeDetails(account);
            final EngineOrder omitted = writeOrders(account);
            if (omitted != null) {
                return new Cursor(account.id, omitted.id);
            }
        }
        return null;
    }

    private void describe(final Account account) {
        if (described.add(account.id)) {
            accounts.account(account, state.deadlines.deadManTimers.time(account));
        }
    }

    private void writeDetails(final Account account) {
        if (query.has(Detail.SUB_ACCOUNTS)) {
            Stream.of(account.subAccounts).forEach(this::describe);
        }
        if (query.has(Detail.BALANCES)) {
            writeBalances(account);
        }
        if (query.has(Detail.POSITIONS)) {
            writePositions(account);
        }
        if (query.has(Detail.CONNECTIONS)) {
            protections.connections(account);
        }
        if (query.has(Detail.API_KEYS)) {
            writeApiKeys(account);
        }
        if (query.has(Detail.WITHDRAWALS) && account.openWithdrawals > 0) {
            withdrawing.add(account.id);
        }
        if (query.has(Detail.VOLUME) && account.volume != null) {
            final FeeSnapshot fees = new FeeSnapshot(state);
            fees.writeFirm(output, account.volume);
            fees.writeDays(output, account.volume, state.time);
        }
    }

    private void writeBalances(final Account account) {
        for (int place = account.firstBalance(); place != Balances.END; place = account.nextBalance(place)) {
            accounts.balance(account, state.assets.inSlot(account.assetSlotAt(place)));
        }
    }

    private void writePositions(final Account account) {
        for (AccountPosition position = account.firstPosition; position != null; position = position.next) {
            if (position.hasPositionOrLimits()) {
                protections.position(position);
            }
        }
    }

    private void writeApiKeys(final Account account) {
        for (int i = 0; i < account.apiKeyCount; i++) {
            final long id = account.apiKeyIds[i];
            registries.apiKey(state.apiKeys.get(id));
            for (final KeySpendingLimit spendingLimit : state.spendingLimits.ofKey(id)) {
                new SpendingSnapshot(state).writeLimit(output, spendingLimit);
            }
        }
    }

    /** Returns the first order that does not fit on the page, or null if all do. */
    private EngineOrder writeOrders(final Account account) {
        if (!query.has(Detail.ORDERS)) {
            if (query.scope() == Scope.OWNER_OF_ORDER) {
                orders.order(state.openOrders.get(query.id()));
            }
            return null;
        }
        EngineOrder order = account.id == query.from().account() ? resume(account) : state.accountOrders.first(account);
        while (order != null && orderCount < query.limit()) {
            orders.order(order);
            orderCount++;
            order = state.accountOrders.next(order);
        }
        return order;
    }

    /** Finds the cursor's order, or the next one if it has closed since the previous page. */
    private EngineOrder resume(final Account account) {
        final long id = query.from().orderId();
        final EngineOrder exact = state.openOrders.get(id);
        EngineOrder order = exact != null && exact.account == account ? exact : state.accountOrders.first(account);
        while (order != null && order.id < id) {
            order = state.accountOrders.next(order);
        }
        return order;
    }

    /**
     * Writes the open withdrawals of the page's accounts. Withdrawals are few and not indexed by account, so all of
     * them are scanned once per page.
     */
    private void writeWithdrawals() {
        final WithdrawalSnapshotWriter withdrawals = new WithdrawalSnapshotWriter(output);
        for (final Withdrawal withdrawal : state.withdrawals.all()) {
            if (withdrawing.contains(withdrawal.account().id)) {
                withdrawals.open(withdrawal);
            }
        }
    }

    private void append(final DirectBuffer buffer, final int offset, final int messageLength) {
        messages.putBytes(length, buffer, offset, messageLength);
        length += messageLength;
    }
}
