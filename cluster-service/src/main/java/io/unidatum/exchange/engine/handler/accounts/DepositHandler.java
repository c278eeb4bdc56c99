package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.BalanceNote;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles Deposit, which credits each deposit id at most once; see {@link OneTimeIds}. */
public final class DepositHandler implements CommandHandler {
    private final DepositDecoder decoder = new DepositDecoder();
    private final ExchangeState state;
    private final OneTimeIds ids;
    private final AccountEvents events;

    public DepositHandler(final ExchangeState state, final JournalFramer framer, final AccountEvents events) {
        this.state = state;
        this.ids = new OneTimeIds(state, framer);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.of(command);
        if (account == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Asset asset = state.assets.get(decoder.assetId());
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        final long amount = decoder.amount();
        if (amount <= 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        final Bytes32 id = Keys.read(decoder.depositId());
        if (id.equals(Bytes32.ZERO)) {
            return RejectReason.MALFORMED;
        }
        final boolean isLong = state.hasPaymentDetails()
                && command.hasFieldsOf(DepositDecoder.referenceSinceVersion(), DepositDecoder.BLOCK_LENGTH);
        final String reference = isLong
                ? Utf8Field.read(
                        command.buffer(),
                        decoder.offset() + DepositDecoder.referenceEncodingOffset(),
                        DepositDecoder.referenceLength())
                : "";
        final String label = isLong
                ? Utf8Field.read(
                        command.buffer(),
                        decoder.offset() + DepositDecoder.labelEncodingOffset(),
                        DepositDecoder.labelLength())
                : "";
        if (reference == null || label == null) {
            return RejectReason.INVALID_NAME;
        }
        final long checkedSequence =
                command.blockLength() < DepositDecoder.referenceEncodingOffset() ? 0 : decoder.checkedSequence();
        final RejectReason reason = ids.check(id, checkedSequence);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        // The sender has read the scale from the ledger, which may not have a recent change yet.
        if (isLong
                && decoder.scale() != 0
                && decoder.scale() != asset.description().scale()) {
            return RejectReason.DEPOSIT_NOT_CHECKED;
        }
        // Custody's deposits must be credited in full, so only an amount that an operator has typed is refused.
        if (command.role() == Role.OPERATOR && !asset.description().canExpress(amount)) {
            return RejectReason.TOO_MANY_DECIMALS;
        }
        if (Money.add(asset.supply(), amount) == Money.OVERFLOW) {
            return RejectReason.BALANCE_OVERFLOW;
        }
        ids.use(id, checkedSequence, 1);
        asset.addToSupply(amount);
        state.accounts.addAvailable(account, asset, amount);
        events.balanceChanged(
                account,
                asset,
                BalanceChangeKind.DEPOSIT,
                amount,
                new BalanceNote(id, FixedText.EMPTY, reference, label));
        return RejectReason.NONE;
    }
}
