package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.MoveFundsDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Models deposits, adjustments and moves, which share the ids that are used at most once. */
final class ModelFunds {
    private static final long FEES = 1;
    private static final long HOUSE = 2;

    /** The fields of a BalanceChanged event that describe its cause. */
    record Note(PrincipalKey id, String reason, String reference, String label) {
        static final Note NONE = new Note(PrincipalKey.NONE, "", "", "");
    }

    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelFunds(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    void onDeposit(final ModelCommand command) {
        final DepositDecoder d = command.read(new DepositDecoder());
        final ModelAccount account = rules.account(command.account);
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(d.amount() <= 0, RejectReason.INVALID_AMOUNT);
        final PrincipalKey id = idOf(d.depositId());
        Rejected.when(id.equals(PrincipalKey.NONE), RejectReason.MALFORMED);
        final boolean isLong = command.isLongForm(d);
        final String reference = isLong ? command.readable(DepositDecoder.referenceEncodingOffset(), 280) : "";
        final String label = isLong ? command.readable(DepositDecoder.labelEncodingOffset(), 64) : "";
        final long checked =
                checkId(id, command.blockLength < DepositDecoder.referenceEncodingOffset() ? 0 : d.checkedSequence());
        if (isLong && d.scale() != 0) {
            exchange.assets.checkScale(d.assetId(), d.scale());
        }
        if (command.role == Role.OPERATOR) {
            exchange.assets.checkDecimals(d.assetId(), d.amount());
        }
        checkSupply(d.assetId(), d.amount());
        change(account, d.assetId(), BalanceChangeKind.DEPOSIT, d.amount(), new Note(id, "", reference, label));
        useId(id, checked);
    }

    void onAdjust(final ModelCommand command) {
        final AdjustBalanceDecoder d = command.read(new AdjustBalanceDecoder());
        final ModelAccount account = rules.account(command.account);
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(d.amount() == 0 || d.amount() == Long.MIN_VALUE, RejectReason.INVALID_AMOUNT);
        Rejected.when(!command.isPrintable(AdjustBalanceDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final boolean isLong = command.isLongForm(d);
        final String reference = isLong ? command.readable(AdjustBalanceDecoder.referenceEncodingOffset(), 280) : "";
        final PrincipalKey id = isLong ? idOf(d.adjustmentId()) : PrincipalKey.NONE;
        final long checked = checkId(id, isLong ? d.checkedSequence() : 0);
        checkAvailable(account, d.assetId(), -d.amount());
        checkSupply(d.assetId(), d.amount());
        change(account, d.assetId(), BalanceChangeKind.ADJUSTMENT, d.amount(), new Note(id, d.reason(), reference, ""));
        useId(id, checked);
    }

    void onMove(final ModelCommand command) {
        final MoveFundsDecoder d = command.read(new MoveFundsDecoder());
        final ModelAccount from = rules.account(command.account);
        final ModelAccount to = rules.account(d.toAccount());
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(d.amount() <= 0, RejectReason.INVALID_AMOUNT);
        Rejected.when(!command.isPrintable(MoveFundsDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final String reference = command.readable(MoveFundsDecoder.referenceEncodingOffset(), 280);
        final PrincipalKey id = idOf(d.moveId());
        final long checked = checkId(id, d.checkedSequence());
        final boolean paysOut = (from.id == FEES || from.id == HOUSE) && to.id >= 1000;
        Rejected.when(!paysOut && !(from.id >= 1000 && to.id == HOUSE), RejectReason.RESERVED_ACCOUNT);
        Rejected.when(paysOut && to.isBlocked(), RejectReason.ACCOUNT_BLOCKED);
        Rejected.when(!paysOut && !(from.closed && from.master.closed), RejectReason.ACCOUNT_NOT_CLOSED);
        checkAvailable(from, d.assetId(), d.amount());
        transfer(from, to, d.assetId(), d.amount(), new Note(id, d.reason(), reference, ""));
        useId(id, checked);
    }

    void transfer(final ModelAccount from, final ModelAccount to, final int asset, final long amount, final Note note) {
        final long transferId = state.lastSequence + 1;
        from.add(asset, Exact.of(-amount));
        to.add(asset, Exact.of(amount));
        exchange.adminEvents.transfer(
                from, to, asset, -amount, transferId, new Note(PrincipalKey.NONE, note.reason, note.reference, ""));
        exchange.adminEvents.transfer(to, from, asset, amount, transferId, note);
    }

    private void change(
            final ModelAccount account,
            final int asset,
            final BalanceChangeKind kind,
            final long amount,
            final Note note) {
        account.add(asset, Exact.of(amount));
        exchange.adminEvents.balance(account, asset, kind, amount, note);
    }

    /** Returns the sequence up to which the sender can have searched the ledger. */
    private long checkId(final PrincipalKey id, final long statedSequence) {
        final long checked = statedSequence > state.lastSequence ? 0 : Math.max(0, statedSequence);
        if (!id.equals(PrincipalKey.NONE)) {
            Rejected.when(state.deposits.containsKey(id), RejectReason.DUPLICATE_DEPOSIT);
            exchange.capacity.checkDeposit(checked);
        }
        return checked;
    }

    /** Remembers the id that the last event carries. */
    private void useId(final PrincipalKey id, final long checkedSequence) {
        if (!id.equals(PrincipalKey.NONE)) {
            state.deposits.put(id, state.lastSequence);
            exchange.capacity.forgetDeposits(checkedSequence);
        }
    }

    private void checkAvailable(final ModelAccount account, final int asset, final long amount) {
        Rejected.when(
                state.available(account, asset).compareTo(Exact.of(amount)) < 0, RejectReason.INSUFFICIENT_BALANCE);
    }

    private void checkSupply(final int asset, final long amount) {
        Rejected.when(Exact.exceeds63Bits(state.supply(asset).add(Exact.of(amount))), RejectReason.BALANCE_OVERFLOW);
    }

    private static PrincipalKey idOf(final Hash256Decoder id) {
        return new PrincipalKey(id.w0(), id.w1(), id.w2(), id.w3());
    }
}
