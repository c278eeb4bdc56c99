package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.AssetRegistry;
import io.unidatum.exchange.engine.state.Deadlines;
import io.unidatum.exchange.engine.state.RiskLimits;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.snapshot.AccountStateEncoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateEncoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateEncoder;

/** Writes accounts and their non-zero balances to a snapshot. */
final class AccountSnapshotWriter {
    private final AccountStateEncoder accountState = new AccountStateEncoder();
    private final BalanceStateEncoder balanceState = new BalanceStateEncoder();
    private final SnapshotOutput output;

    AccountSnapshotWriter(final SnapshotOutput output) {
        this.output = output;
    }

    /** Writes an account, including the deadline of its dead-man timer. */
    void account(final Account account, final long deadManDeadline) {
        final RiskLimits limits = account.limits;
        accountState
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(account.id)
                .accountSequence(account.sequence)
                .status(account.blocked ? AccountStatus.BLOCKED : AccountStatus.ACTIVE)
                .feeTier((short) account.feeTier)
                .maxOpenOrders(account.maxOpenOrders)
                .maxOrdersPerSecond(account.maxOrdersPerSecond)
                .rateWindowStart(account.rateWindowStart)
                .rateWindowCount(account.rateWindowCount)
                .maxOrderQuantity(limits == null ? 0 : limits.maxOrderQuantity())
                .maxOrderNotional(limits == null ? 0 : limits.maxOrderNotional())
                .maxPosition(limits == null ? 0 : limits.maxPosition())
                .deadManTimeout(account.deadManTimeoutNs)
                .deadManDeadline(deadManDeadline == Deadlines.NEVER ? 0 : deadManDeadline)
                .masterAccount(account.isSubAccount() ? account.master.id : 0);
        account.name.write(output.buffer(), accountState.offset() + AccountStateEncoder.nameEncodingOffset());
        output.emit(
                AccountStateEncoder.maxOrderQuantityEncodingOffset(),
                output.version() >= SnapshotWriter.WITH_FIRMS
                        ? AccountStateEncoder.BLOCK_LENGTH
                        : AccountStateEncoder.masterAccountEncodingOffset());
    }

    void balances(final Account account, final AssetRegistry assets) {
        for (final Asset asset : assets.sorted()) {
            if (account.holds(asset)) {
                balance(account, asset);
            }
        }
    }

    void balance(final Account account, final Asset asset) {
        balanceState
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(account.id)
                .assetId(asset.id)
                .available(account.available(asset))
                .held(account.held(asset));
        output.emit(BalanceStateEncoder.BLOCK_LENGTH);
    }

    void firmTimer(final Account account) {
        new FirmTimerStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .account(account.id);
        output.emit(FirmTimerStateEncoder.BLOCK_LENGTH);
    }
}
