package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Cursor;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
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
        accounts = new AccountSnapshotWriter(state, output);
        orders = new OrderSnapshotWriter(state, output);
        protections = new ProtectionSnapshotWriter(state, output);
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
        final PrimitiveIterator.OfInt selection = new QueriedAccounts(state, query).iterator();
        while (selection.hasNext()) {
            final int account = selection.nextInt();
            if (query.scope().isPaged() && (selected.size() == query.limit() || output.count() >= maxCount)) {
                return new Cursor(state.accounts.id(account), 0);
            }
            selected.add(new StateExtract.Selected(state.accounts.id(account), state.accounts.openOrders(account)));
            describe(state.accounts.master(account));
            describe(account);
            writeDetails(account);
            final int omitted = writeOrders(account);
            if (omitted != NO_ORDER) {
                return new Cursor(state.accounts.id(account), state.orders.id(omitted));
            }
        }
        return null;
    }

    private void describe(final int account) {
        if (described.add(state.accounts.id(account))) {
            accounts.account(account, state.deadManTimers.deadline(account));
        }
    }

    private void writeDetails(final int account) {
        if (query.has(Detail.SUB_ACCOUNTS)) {
            IntStream.of(state.details.subAccounts(account)).forEach(this::describe);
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
        if (query.has(Detail.WITHDRAWALS) && state.details.openWithdrawals(account) > 0) {
            withdrawing.add(state.accounts.id(account));
        }
        if (query.has(Detail.VOLUME) && state.details.volume(account) != null) {
            final FeeSnapshot fees = new FeeSnapshot(state);
            fees.writeFirm(output, state.details.volume(account));
            fees.writeDays(output, state.details.volume(account), state.time());
        }
    }

    private void writeBalances(final int account) {
        state.accounts.forEachBalance(
                account, (owner, slot, available, held) -> accounts.balance(account, state.assets.inSlot(slot)));
    }

    private void writePositions(final int account) {
        for (AccountPosition position = state.positions.first(account); position != null; position = position.next()) {
            if (position.hasPositionOrLimits()) {
                protections.position(position);
            }
        }
    }

    private void writeApiKeys(final int account) {
        for (final long id : state.details.apiKeyIds(account)) {
            registries.apiKey(state.apiKeys.get(id));
            for (final KeySpendingLimit spendingLimit : state.spendingLimits.ofKey(id)) {
                new SpendingSnapshot(state).writeLimit(output, spendingLimit);
            }
        }
    }

    /** Returns the first order that does not fit on the page, or NO_ORDER if all do. */
    private int writeOrders(final int account) {
        if (!query.has(Detail.ORDERS)) {
            if (query.scope() == Scope.OWNER_OF_ORDER) {
                orders.order(state.openOrders.get(query.id()));
            }
            return NO_ORDER;
        }
        int order = state.accounts.id(account) == query.from().account()
                ? resume(account)
                : state.accountOrders.first(account);
        while (order != NO_ORDER && orderCount < query.limit()) {
            orders.order(order);
            orderCount++;
            order = state.accountOrders.next(order);
        }
        return order;
    }

    /** Finds the cursor's order, or the next one if it has closed since the previous page. */
    private int resume(final int account) {
        final long id = query.from().orderId();
        final int exact = state.openOrders.get(id);
        int order = exact != NO_ORDER && state.orders.account(exact) == account
                ? exact
                : state.accountOrders.first(account);
        while (order != NO_ORDER && state.orders.id(order) < id) {
            order = state.accountOrders.next(order);
        }
        return order;
    }

    /**
     * Writes the open withdrawals of the page's accounts. Withdrawals are few and not indexed by account, so all of
     * them are scanned once per page.
     */
    private void writeWithdrawals() {
        final WithdrawalSnapshotWriter withdrawals = new WithdrawalSnapshotWriter(state, output);
        for (final Withdrawal withdrawal : state.withdrawals.all()) {
            if (withdrawing.contains(state.accounts.id(withdrawal.account()))) {
                withdrawals.open(withdrawal);
            }
        }
    }

    private void append(final DirectBuffer buffer, final int offset, final int messageLength) {
        messages.putBytes(length, buffer, offset, messageLength);
        length += messageLength;
    }
}
