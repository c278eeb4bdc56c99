package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Permissions;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.BackEndEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.ApiKeys.ApiKey;
import io.unidatum.exchange.engine.state.accounts.BackEndAccount;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.event.BackEndChange;
import io.unidatum.exchange.sbe.order.OpenBackEndAccountDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetBackEndBlockDecoder;
import io.unidatum.exchange.sbe.order.SetBackEndKeyDecoder;

/** Handles the commands of a firm's back end. They reach only the accounts and keys that the back end has created. */
public final class BackEndHandlers {
    private static final long FIRST_GENERATION = 1;

    private final SetBackEndKeyDecoder key = new SetBackEndKeyDecoder();
    private final SetBackEndBlockDecoder block = new SetBackEndBlockDecoder();
    private final FixedText text = new FixedText();
    private final ExchangeState state;
    private final AccountEvents accountEvents;
    private final BackEndEvents events;
    private final BackEndBlocks blocks;

    public BackEndHandlers(
            final ExchangeState state,
            final AccountEvents accountEvents,
            final BackEndEvents events,
            final BackEndBlocks blocks) {
        this.state = state;
        this.accountEvents = accountEvents;
        this.events = events;
        this.blocks = blocks;
    }

    /** Handles OpenBackEndAccount. */
    public RejectReason openAccount(final Command command, final Outcome outcome) {
        if (command.account() < ReservedAccounts.FIRST_OF_BACK_END
                || command.account() >= ReservedAccounts.FIRST_PERSON) {
            return RejectReason.RESERVED_ACCOUNT;
        }
        if (!readText(command, OpenBackEndAccountDecoder.externalIdEncodingOffset()) || text.isEmpty()) {
            return RejectReason.INVALID_NAME;
        }
        if (state.accounts.of(command) != NO_ACCOUNT) {
            return RejectReason.ALREADY_EXISTS;
        }
        final RejectReason room = state.capacity.check(Resource.ACCOUNTS, NO_ACCOUNT, 1);
        if (room != RejectReason.NONE) {
            return room;
        }
        final int account = state.accounts.create(command.account());
        state.details.backEnd(account, BackEndAccount.UNBLOCKED);
        accountEvents.accountChanged(account, FixedText.EMPTY);
        events.changed(account, BackEndChange.OPENED, 0, text);
        return RejectReason.NONE;
    }

    /** Handles SetBackEndKey. */
    public RejectReason setKey(final Command command, final Outcome outcome) {
        key.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = ownAccount(command);
        if (account == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (key.apiKeyId() <= 0) {
            return RejectReason.MALFORMED;
        }
        if (!readText(command, SetBackEndKeyDecoder.externalIdEncodingOffset()) || text.isEmpty()) {
            return RejectReason.INVALID_NAME;
        }
        if (key.enabled() == BooleanType.TRUE) {
            return issue(account, command);
        }
        return key.enabled() == BooleanType.FALSE ? revoke(account) : RejectReason.UNKNOWN_ENUM_VALUE;
    }

    /** Handles SetBackEndBlock. */
    public RejectReason setBlock(final Command command, final Outcome outcome) {
        block.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = ownAccount(command);
        if (account == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!readText(command, SetBackEndBlockDecoder.reasonEncodingOffset())) {
            return RejectReason.INVALID_NAME;
        }
        if (block.liftedBlock() == 0) {
            blocks.place(account, text);
        } else {
            blocks.lift(account, block.liftedBlock(), text);
        }
        return RejectReason.NONE;
    }

    /** An existing key is never set again, because a late copy would undo what an operator has changed since. */
    private RejectReason issue(final int account, final Command command) {
        final int permissions = key.permissions().getRaw();
        if ((permissions & ~Permissions.KNOWN) != 0) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (state.apiKeys.get(key.apiKeyId()) != null) {
            return RejectReason.ALREADY_EXISTS;
        }
        if (state.accounts.isClosed(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final RejectReason room = state.capacity.checkOne(Resource.API_KEYS, account, command);
        if (room != RejectReason.NONE) {
            return room;
        }
        final ApiKey issued = new ApiKey(
                key.apiKeyId(),
                state.accounts.id(account),
                FIRST_GENERATION,
                permissions,
                true,
                0,
                FixedText.EMPTY,
                KeyOwner.BACK_END);
        set(account, issued, BackEndChange.KEY_ISSUED);
        return RejectReason.NONE;
    }

    private RejectReason revoke(final int account) {
        final ApiKey known = state.apiKeys.get(key.apiKeyId());
        if (known == null || known.account() != state.accounts.id(account) || known.owner() != KeyOwner.BACK_END) {
            return RejectReason.UNKNOWN_API_KEY;
        }
        if (known.enabled()) {
            set(account, known.revoked(), BackEndChange.KEY_REVOKED);
        }
        return RejectReason.NONE;
    }

    private void set(final int account, final ApiKey changed, final BackEndChange change) {
        state.apiKeys.set(account, changed);
        accountEvents.apiKeyChanged(account, changed);
        events.changed(account, change, changed.id(), text);
    }

    private int ownAccount(final Command command) {
        final int account = state.accounts.customerOf(command);
        return account == NO_ACCOUNT || state.details.backEnd(account) == null ? NO_ACCOUNT : account;
    }

    /** Reads a field into {@link #text}, and returns whether it is printable. */
    private boolean readText(final Command command, final int offset) {
        return text.read(command.buffer(), command.blockOffset() + offset).isPrintable();
    }
}
