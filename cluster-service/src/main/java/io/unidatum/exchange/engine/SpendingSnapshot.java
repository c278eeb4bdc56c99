package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateEncoder;
import java.util.List;
import org.agrona.DirectBuffer;

/** Writes and restores spending limits, and which orders count against them. */
final class SpendingSnapshot {
    private final SpendingLimitStateDecoder limit = new SpendingLimitStateDecoder();
    private final ChargedOrderStateDecoder charged = new ChargedOrderStateDecoder();
    private final SpendingLimitStateEncoder limits = new SpendingLimitStateEncoder();
    private final ChargedOrderStateEncoder orders = new ChargedOrderStateEncoder();
    private final ExchangeState state;

    SpendingSnapshot(final ExchangeState state) {
        this.state = state;
    }

    void write(final SnapshotOutput output, final List<Account> accounts) {
        state.budgets.sorted().forEach(budget -> writeLimit(output, budget));
        accounts.stream()
                .filter(account -> account.spendingLimitCount != 0)
                .forEach(account -> writeOrders(output, account));
    }

    void writeLimit(final SnapshotOutput output, final KeySpendingLimit budget) {
        limits.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .apiKeyId(budget.apiKeyId)
                .amount(budget.amount)
                .spent(budget.spent)
                .reserved(budget.reserved)
                .resetTime(budget.resetTime)
                .assetId(budget.asset.id)
                .period(budget.period);
        output.emit(SpendingLimitStateEncoder.BLOCK_LENGTH);
    }

    private void writeOrders(final SnapshotOutput output, final Account account) {
        for (EngineOrder order = state.accountOrders.first(account);
                order != null;
                order = state.accountOrders.next(order)) {
            if (order.budget != null) {
                writeOrder(output, order);
            }
        }
    }

    void writeOrder(final SnapshotOutput output, final EngineOrder order) {
        orders.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(order.id)
                .apiKeyId(order.budget.apiKeyId);
        output.emit(ChargedOrderStateEncoder.BLOCK_LENGTH);
    }

    void readLimit(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        limit.wrap(buffer, block, blockLength, version);
        final ApiKeys.ApiKey key = state.apiKeys.get(limit.apiKeyId());
        final Asset asset = state.assets.get(limit.assetId());
        SnapshotReader.check(key != null && asset != null, "a spending limit refers to an unknown key or asset");
        final KeySpendingLimit budget = state.budgets.create(state.accounts.get(key.account()), key.id(), asset);
        budget.amount = limit.amount();
        budget.period = limit.period();
        budget.spent = limit.spent();
        budget.resetTime = limit.resetTime();
        budget.reserved = limit.reserved();
        budget.announcedReserved = limit.reserved();
    }

    void readOrder(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        charged.wrap(buffer, block, blockLength, version);
        final EngineOrder order = state.openOrders.get(charged.orderId());
        SnapshotReader.check(order != null, "a spending limit is charged with an unknown order");
        order.budget = state.budgets.find(charged.apiKeyId(), order.heldAsset());
        SnapshotReader.check(order.budget != null, "an order is charged to an unknown spending limit");
    }
}
