package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.BackEndAccount;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.assets.AssetRegistry;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.AccountStateEncoder;
import io.unidatum.exchange.sbe.snapshot.BackEndAccountStateEncoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateEncoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateEncoder;

/** Writes accounts and their non-zero balances to a snapshot. */
final class AccountSnapshotWriter {
    private final AccountStateEncoder accountState = new AccountStateEncoder();
    private final BalanceStateEncoder balanceState = new BalanceStateEncoder();
    private final ExchangeState state;
    private final SnapshotOutput output;

    AccountSnapshotWriter(final ExchangeState state, final SnapshotOutput output) {
        this.state = state;
        this.output = output;
    }

    /** Writes an account, including the deadline of its dead-man timer. */
    void account(final int account, final long deadManDeadline) {
        final RiskLimits limits = state.details.limits(account);
        accountState
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(account))
                .accountSequence(state.accounts.sequence(account))
                .status(state.accounts.status(account))
                .feeTier((short) state.accounts.feeTier(account))
                .maxOpenOrders(state.accounts.maxOpenOrders(account))
                .maxOrdersPerSecond(state.accounts.maxOrdersPerSecond(account))
                .rateWindowStart(state.accounts.rateWindowStart(account))
                .rateWindowCount(state.accounts.rateWindowCount(account))
                .maxOrderQuantity(limits == null ? 0 : limits.maxOrderQuantity())
                .maxOrderNotional(limits == null ? 0 : limits.maxOrderNotional())
                .maxPosition(limits == null ? 0 : limits.maxPosition())
                .deadManTimeout(state.deadManTimers.timeoutNs(account))
                .deadManDeadline(deadManDeadline == Deadlines.NEVER ? 0 : deadManDeadline)
                .masterAccount(
                        state.accounts.isSubAccount(account) ? state.accounts.id(state.accounts.master(account)) : 0);
        state.details
                .name(account)
                .write(output.buffer(), accountState.offset() + AccountStateEncoder.nameEncodingOffset());
        output.emit(
                AccountStateEncoder.maxOrderQuantityEncodingOffset(),
                output.version() >= SnapshotWriter.WITH_FIRMS
                        ? AccountStateEncoder.BLOCK_LENGTH
                        : AccountStateEncoder.masterAccountEncodingOffset());
    }

    void balances(final int account, final AssetRegistry assets) {
        for (final Asset asset : assets.sorted()) {
            if (state.accounts.holds(account, asset)) {
                balance(account, asset);
            }
        }
    }

    void balance(final int account, final Asset asset) {
        balanceState
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(account))
                .assetId(asset.id)
                .available(state.accounts.available(account, asset))
                .held(state.accounts.held(account, asset));
        output.emit(BalanceStateEncoder.BLOCK_LENGTH);
    }

    /** Writes nothing unless a firm's back end has opened the account. */
    void backEnd(final int account) {
        final BackEndAccount backEnd = state.details.backEnd(account);
        if (backEnd != null) {
            new BackEndAccountStateEncoder()
                    .wrapAndApplyHeader(output.buffer(), 0, output.header())
                    .account(state.accounts.id(account))
                    .blockId(backEnd.blockId())
                    .onlyBlock(backEnd.isOnlyBlock() ? BooleanType.TRUE : BooleanType.FALSE);
            output.emit(BackEndAccountStateEncoder.BLOCK_LENGTH);
        }
    }

    void firmTimer(final int account) {
        new FirmTimerStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(state.accounts.id(account));
        output.emit(FirmTimerStateEncoder.BLOCK_LENGTH);
    }
}
