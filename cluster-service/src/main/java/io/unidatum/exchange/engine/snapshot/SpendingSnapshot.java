package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ChargedOrderStateEncoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SpendingLimitStateEncoder;
import java.util.Arrays;

/** Writes and restores spending limits, and which orders count against them. */
final class SpendingSnapshot {
    private final SpendingLimitStateEncoder limits = new SpendingLimitStateEncoder();
    private final ChargedOrderStateEncoder orders = new ChargedOrderStateEncoder();
    private final ExchangeState state;

    SpendingSnapshot(final ExchangeState state) {
        this.state = state;
    }

    void write(final SnapshotOutput output, final int[] accounts) {
        state.spendingLimits.sorted().forEach(spendingLimit -> writeLimit(output, spendingLimit));
        Arrays.stream(accounts)
                .filter(state.accounts::hasSpendingLimits)
                .forEach(account -> writeOrders(output, account));
    }

    void writeLimit(final SnapshotOutput output, final KeySpendingLimit spendingLimit) {
        limits.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .apiKeyId(spendingLimit.apiKeyId)
                .amount(spendingLimit.amount())
                .spent(spendingLimit.spent())
                .reserved(spendingLimit.reserved())
                .resetTime(spendingLimit.resetTime())
                .assetId(spendingLimit.asset.id)
                .period(spendingLimit.period());
        output.emit(SpendingLimitStateEncoder.BLOCK_LENGTH);
    }

    private void writeOrders(final SnapshotOutput output, final int account) {
        for (int order = state.accountOrders.first(account);
                order != NO_ORDER;
                order = state.accountOrders.next(order)) {
            if (state.funds.spendingLimit(order) != null) {
                writeOrder(output, order);
            }
        }
    }

    void writeOrder(final SnapshotOutput output, final int order) {
        orders.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(state.orders.id(order))
                .apiKeyId(state.funds.spendingLimit(order).apiKeyId);
        output.emit(ChargedOrderStateEncoder.BLOCK_LENGTH);
    }

    void readLimit(final SpendingLimitStateDecoder limit) {
        final ApiKeys.ApiKey key = state.apiKeys.get(limit.apiKeyId());
        final Asset asset = state.assets.get(limit.assetId());
        SnapshotReader.check(key != null && asset != null, "a spending limit refers to an unknown key or asset");
        final KeySpendingLimit spendingLimit =
                state.spendingLimits.create(state.accounts.get(key.account()), key.id(), asset);
        spendingLimit.restore(limit.amount(), limit.period(), limit.spent(), limit.resetTime(), limit.reserved());
    }

    void readOrder(final ChargedOrderStateDecoder charged) {
        final int order = state.openOrders.get(charged.orderId());
        SnapshotReader.check(order != NO_ORDER, "a spending limit is charged with an unknown order");
        final KeySpendingLimit known = state.spendingLimits.find(charged.apiKeyId(), state.orders.heldAsset(order));
        SnapshotReader.check(known != null, "an order is charged to an unknown spending limit");
        state.funds.restoreCharge(order, known);
    }
}
