package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.funds.WithdrawalDays;
import io.unidatum.exchange.engine.state.requests.Sender;
import io.unidatum.exchange.protocol.SnapshotOrder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Copies a point-in-time state while commands continue to change it. State whose size does not depend on customers is
 * copied immediately. Every other item is copied exactly once: by a scan that runs in slices between commands, or
 * through the {@link SnapshotBarrier} just before it first changes. Once sorted, the messages are identical to those of
 * {@link SnapshotWriter}.
 */
public final class SnapshotCapture implements SnapshotBarrier.Capture {
    /** A resumable pass over one kind of item. */
    @FunctionalInterface
    interface Scan {
        /** Visits the next item, or returns false if there is none. */
        boolean step();
    }

    private final AccountCapture accounts;
    private final OrderCapture orders;
    private final RequestCapture requests;
    private final SortedMapCapture<Long, ApiKeys.ApiKey> apiKeys;
    private final SortedMapCapture<WithdrawalDays.Key, Long> withdrawalDays;

    private final Queue<Scan> scans = new ArrayDeque<>();
    private final SnapshotKey key = new SnapshotKey();
    private final ExchangeState state;
    private final SnapshotOutput output;
    private final SnapshotTotals totals;
    private final RegistrySnapshotWriter registries;
    private final WithdrawalSnapshotWriter withdrawals;
    private final SpendingSnapshot spending;
    private final SenderSnapshot senders;
    private final long time;

    public SnapshotCapture(final ExchangeState state, final SnapshotWriter writer, final KeyedSnapshotSink sink) {
        this.state = state;
        time = state.time();
        output = new SnapshotOutput(keyed(sink), writer.version());
        totals = new SnapshotTotals(state);
        registries = new RegistrySnapshotWriter(output);
        withdrawals = new WithdrawalSnapshotWriter(state, output);
        spending = new SpendingSnapshot(state);
        senders = new SenderSnapshot(state);
        accounts = new AccountCapture(state, output, key, totals);
        orders = new OrderCapture(state, output, key, totals, accounts);
        requests = new RequestCapture(state.requests, output, key);
        apiKeys = new SortedMapCapture<>(state.apiKeys.byId(), this::copyApiKey);
        withdrawalDays = new SortedMapCapture<>(state.withdrawals.days.amounts(time), this::copyDay);
        writer.writeSummary(output);

        // Scan requests first, because they expire soon. Scan the maps next, because their write barriers use memory
        // for each key that changes before the scan reaches it.
        scans.add(requests);
        scans.add(apiKeys);
        scans.add(withdrawalDays);
        if (state.spendingLimits.size() != 0) {
            scans.add(new SortedMapCapture<>(state.apiKeys.byId(), this::copySpendingLimits));
        }
        scans.add(scanOf(state.senders.sorted().iterator(), this::preserve));
        scans.add(accounts);
        scans.add(orders);
        scans.add(scanOf(state.withdrawals.all().iterator(), this::copyWithdrawal));
        scans.add(scanOf(state.deposits.image().inOrder().iterator(), this::copyDeposit));
    }

    @Override
    public boolean advance(final int limit) {
        final long maxCount = output.count() + limit;
        for (int i = 0; i < limit && output.count() < maxCount && !scans.isEmpty(); i++) {
            if (!scans.element().step()) {
                scans.remove();
            }
        }
        if (scans.isEmpty()) {
            totals.verify();
        }
        return scans.isEmpty();
    }

    @Override
    public void preserveAccount(final int account) {
        accounts.preserve(account);
    }

    @Override
    public void preserveOrder(final int order) {
        orders.preserve(order);
    }

    @Override
    public void preserveApiKey(final long id) {
        apiKeys.preserve(id);
    }

    @Override
    public void preserve(final SnapshotBarrier.Item item) {
        if (item instanceof Sender sender) {
            preserveSender(sender);
        } else if (item instanceof KeySpendingLimit limit) {
            preserveLimit(limit);
        } else {
            withdrawalDays.preserve((WithdrawalDays.Key) item);
        }
    }

    @Override
    public void preserveRequests(final int slot) {
        requests.preserve(slot);
    }

    private void preserveLimit(final KeySpendingLimit limit) {
        if (limit.snapshotNumber() != state.barrier.number()) {
            limit.snapshotNumber(state.barrier.number());
            key.set(limit.apiKeyId, limit.asset.id);
            spending.writeLimit(output, limit);
        }
    }

    private void preserveSender(final Sender sender) {
        if (sender.snapshotNumber() != state.barrier.number()) {
            sender.snapshotNumber(state.barrier.number());
            senders.copy(output, sender, key);
        }
    }

    private void copyApiKey(final long id, final ApiKeys.ApiKey apiKey) {
        key.set(id, 0);
        registries.apiKey(apiKey);
    }

    private void copySpendingLimits(final long id, final ApiKeys.ApiKey apiKey) {
        for (final KeySpendingLimit limit : state.spendingLimits.ofKey(id)) {
            preserveLimit(limit);
        }
    }

    private void copyDay(final WithdrawalDays.Key day, final long amount) {
        key.set(day.account(), day.assetId());
        withdrawals.day(day, amount, time);
    }

    private void copyWithdrawal(final Withdrawal withdrawal) {
        key.set(withdrawal.id(), 0);
        withdrawals.open(withdrawal);
        totals.onHold(withdrawal.asset(), withdrawal.hold());
    }

    private void copyDeposit(final long[] record) {
        if (output.version() >= SnapshotWriter.WITH_CAPACITY) {
            key.set(0, 0);
        } else {
            // Flipping the sign bits gives the unsigned order of the ids.
            final long sign = Long.MIN_VALUE;
            key.set(record[0] ^ sign, record[1] ^ sign, record[2] ^ sign, record[3] ^ sign);
        }
        CapacitySnapshot.writeDeposit(output, record);
    }

    private SnapshotMessageSink keyed(final KeyedSnapshotSink sink) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return (buffer, offset, length) -> {
            key.section(SnapshotOrder.place(header.wrap(buffer, offset).templateId()));
            sink.onMessage(key, buffer, offset, length);
        };
    }

    /** Scans a collection that later commands do not change. */
    private static <T> Scan scanOf(final Iterator<T> items, final Consumer<T> copier) {
        return () -> {
            if (!items.hasNext()) {
                return false;
            }
            copier.accept(items.next());
            return true;
        };
    }
}
