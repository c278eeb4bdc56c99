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
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles AdjustBalance, with which an operator credits or debits an account as a correction. */
public final class AdjustBalanceHandler implements CommandHandler {
    private final AdjustBalanceDecoder decoder = new AdjustBalanceDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OneTimeIds ids;
    private final AccountEvents events;

    public AdjustBalanceHandler(final ExchangeState state, final JournalFramer framer, final AccountEvents events) {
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
        if (amount == 0 || amount == Long.MIN_VALUE) {
            return RejectReason.INVALID_AMOUNT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + AdjustBalanceDecoder.reasonEncodingOffset());
        final boolean isLong = state.hasPaymentDetails()
                && command.hasFieldsOf(AdjustBalanceDecoder.referenceSinceVersion(), AdjustBalanceDecoder.BLOCK_LENGTH);
        final String reference = isLong
                ? Utf8Field.read(
                        command.buffer(),
                        decoder.offset() + AdjustBalanceDecoder.referenceEncodingOffset(),
                        AdjustBalanceDecoder.referenceLength())
                : "";
        if (!reasonText.isPrintable() || reference == null) {
            return RejectReason.INVALID_NAME;
        }
        final Bytes32 id = isLong ? Keys.read(decoder.adjustmentId()) : Bytes32.ZERO;
        final long checkedSequence = isLong ? decoder.checkedSequence() : 0;
        final RejectReason reason = ids.check(id, checkedSequence);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (amount < 0 && state.accounts.available(account, asset) < -amount) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        if (amount > 0 && Money.add(asset.supply(), amount) == Money.OVERFLOW) {
            return RejectReason.BALANCE_OVERFLOW;
        }
        ids.use(id, checkedSequence, 1);
        asset.addToSupply(amount);
        state.accounts.addAvailable(account, asset, amount);
        events.balanceChanged(
                account, asset, BalanceChangeKind.ADJUSTMENT, amount, new BalanceNote(id, reasonText, reference, ""));
        return RejectReason.NONE;
    }
}
