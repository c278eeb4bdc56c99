package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.BalanceNote;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.order.MoveFundsDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles MoveFunds, which pays the exchange's own funds to a customer's account, or moves a closed account's remaining
 * balance to the house. Unlike two adjustments, a move does not change the supply of the asset.
 */
public final class MoveFundsHandler implements CommandHandler {
    /** The credit is the second event, and carries the id. */
    private static final int CREDIT_EVENT = 2;

    private final MoveFundsDecoder decoder = new MoveFundsDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private final OneTimeIds ids;
    private final AccountEvents events;

    public MoveFundsHandler(final ExchangeState state, final JournalFramer framer, final AccountEvents events) {
        this.state = state;
        this.accounts = state.accounts;
        this.ids = new OneTimeIds(state, framer);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int from = accounts.of(command);
        final int to = accounts.get(decoder.toAccount());
        if (from == NO_ACCOUNT || to == NO_ACCOUNT) {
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
        reasonText.read(decoder.buffer(), decoder.offset() + MoveFundsDecoder.reasonEncodingOffset());
        final String reference = Utf8Field.read(
                command.buffer(),
                decoder.offset() + MoveFundsDecoder.referenceEncodingOffset(),
                MoveFundsDecoder.referenceLength());
        if (!reasonText.isPrintable() || reference == null) {
            return RejectReason.INVALID_NAME;
        }
        // Check the id before the accounts, so that a repeated move is reported as a duplicate even if they have
        // changed.
        final Bytes32 id = Keys.read(decoder.moveId());
        RejectReason reason = ids.check(id, decoder.checkedSequence());
        if (reason == RejectReason.NONE) {
            reason = checkAccounts(from, to);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (accounts.available(from, asset) < amount) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        ids.use(id, decoder.checkedSequence(), CREDIT_EVENT);
        accounts.addAvailable(from, asset, -amount);
        accounts.addAvailable(to, asset, amount);
        events.transferred(from, to, asset, amount, new BalanceNote(id, reasonText, reference, ""));
        return RejectReason.NONE;
    }

    private RejectReason checkAccounts(final int from, final int to) {
        final long fromId = accounts.id(from);
        final long toId = accounts.id(to);
        if (fromId >= ReservedAccounts.FIRST_CUSTOMER && toId == ReservedAccounts.HOUSE) {
            // A block of the master account freezes the funds of its closed sub-accounts too.
            final boolean isClosed = accounts.isClosed(from) && accounts.isClosed(accounts.master(from));
            return isClosed ? RejectReason.NONE : RejectReason.ACCOUNT_NOT_CLOSED;
        }
        final boolean isOwn = fromId == ReservedAccounts.FEES || fromId == ReservedAccounts.HOUSE;
        if (!isOwn || toId < ReservedAccounts.FIRST_CUSTOMER) {
            return RejectReason.RESERVED_ACCOUNT;
        }
        return accounts.isBlocked(to) ? RejectReason.ACCOUNT_BLOCKED : RejectReason.NONE;
    }
}
