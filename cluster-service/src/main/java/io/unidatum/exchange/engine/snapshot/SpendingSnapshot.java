package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.ApiKeys;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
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
        state.spendingLimits.sorted().forEach(spendingLimit -> writeLimit(output, spendingLimit));
        accounts.stream()
                .filter(account -> account.spendingLimitCount != 0)
                .forEach(account -> writeOrders(output, account));
    }

    void writeLimit(final SnapshotOutput output, final KeySpendingLimit spendingLimit) {
        limits.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .apiKeyId(spendingLimit.apiKeyId)
                .amount(spendingLimit.amount)
                .spent(spendingLimit.spent)
                .reserved(spendingLimit.reserved)
                .resetTime(spendingLimit.resetTime)
                .assetId(spendingLimit.asset.id)
                .period(spendingLimit.period);
        output.emit(SpendingLimitStateEncoder.BLOCK_LENGTH);
    }

    private void writeOrders(final SnapshotOutput output, final Account account) {
        for (EngineOrder order = state.accountOrders.first(account);
                order != null;
                order = state.accountOrders.next(order)) {
            if (order.spendingLimit != null) {
                writeOrder(output, order);
            }
        }
    }

    void writeOrder(final SnapshotOutput output, final EngineOrder order) {
        orders.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(order.id)
                .apiKeyId(order.spendingLimit.apiKeyId);
        output.emit(ChargedOrderStateEncoder.BLOCK_LENGTH);
    }

    void readLimit(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        limit.wrap(buffer, block, blockLength, version);
        final ApiKeys.ApiKey key = state.apiKeys.get(limit.apiKeyId());
        final Asset asset = state.assets.get(limit.assetId());
        SnapshotReader.check(key != null && asset != null, "a spending limit refers to an unknown key or asset");
        final KeySpendingLimit spendingLimit =
                state.spendingLimits.create(state.accounts.get(key.account()), key.id(), asset);
        spendingLimit.amount = limit.amount();
        spendingLimit.period = limit.period();
        spendingLimit.spent = limit.spent();
        spendingLimit.resetTime = limit.resetTime();
        spendingLimit.reserved = limit.reserved();
        spendingLimit.announcedReserved = limit.reserved();
    }

    void readOrder(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        charged.wrap(buffer, block, blockLength, version);
        final EngineOrder order = state.openOrders.get(charged.orderId());
        SnapshotReader.check(order != null, "a spending limit is charged with an unknown order");
        order.spendingLimit = state.spendingLimits.find(charged.apiKeyId(), order.heldAsset());
        SnapshotReader.check(order.spendingLimit != null, "an order is charged to an unknown spending limit");
    }
}
